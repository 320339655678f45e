import { setTimeout as sleep } from 'node:timers/promises';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { type Address, defineConfig, defineSystem } from 'dsp-harness';

/** Like a key-value bucket, the stream keeps the last message of each subject. */
const stream = { name: 'kv', subjects: ['kv.*'], num_replicas: 3, max_msgs_per_subject: 1 };

const nats = defineSystem({
  description: 'NATS with `sync_interval: always`, and registers in one replicated stream',
  command: ({ id, members, listenHost, dataFolder }) => [
    'nats-server',
    `--config=${import.meta.dirname}/nats.conf`,
    `--name=${id}`,
    `--addr=${listenHost}`,
    '--http_port=8222',
    `--store_dir=${dataFolder}`,
    '--cluster_name=dsp',
    `--cluster=nats://${listenHost}:6222`,
    `--cluster_advertise=${id}:6222`,
    `--routes=${members.map((member) => `nats://${member}:6222`).join()}`,
  ],
  ports: { client: 4222, peers: [6222], others: { monitoring: 8222 } },
  async setUp({ n1 }, { signal }) {
    await using connection = await open(n1);
    const { streams } = await jetstreamManager(connection, { checkAPI: false });
    // The servers are up before they have elected who may make a stream.
    while (!(await streams.add(stream).catch(() => false))) await sleep(200, undefined, { signal });
  },
  async status({ others: { monitoring } }, { signal }) {
    const url = `http://${monitoring.host}:${monitoring.port}/jsz?streams=true`;
    const { account_details } = await (await fetch(url, { signal })).json();
    return { leader: account_details?.[0]?.stream_detail?.[0]?.cluster?.leader };
  },
  offers: ['get', 'put'],
  valueBytesMax: 16_384,
  async connect(address) {
    const connection = await open(address);
    const { streams } = await jetstreamManager(connection, { checkAPI: false });
    const client = jetstream(connection);
    return {
      async put(key, value) {
        await client.publish(`kv.${key}`, JSON.stringify(value), { retries: 0 });
      },
      async get(key) {
        const subject = `kv.${key}`;
        const message = await streams.getMessage(stream.name, { last_by_subj: subject });
        // A deposed leader still answers reads. This write fails unless the message is the last.
        const expect = {
          lastSubjectSequenceSubject: subject,
          lastSubjectSequence: message?.seq ?? 0,
        };
        await client.publish('kv.barrier', '', { expect, retries: 0 });
        return message === null ? null : message.json();
      },
      isOpen: () => !connection.isClosed(),
      close: () => connection.close(),
    };
  },
});

async function open({ host, port }: Pick<Address, 'host' | 'port'>) {
  const servers = `${host}:${port}`;
  const connection = await connect({ servers, ignoreClusterUpdates: true, reconnect: false });
  return Object.assign(connection, { [Symbol.asyncDispose]: () => connection.close() });
}

export default defineConfig({
  systems: { nats },
  system: 'nats',
  nodes: 3,
  rate: 30,
  recoveryBoundSeconds: 45, // One election takes up to 9 seconds.
  readyTimeoutMs: 60_000,
});
