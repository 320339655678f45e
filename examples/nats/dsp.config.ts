import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { jetstream, jetstreamManager, StorageType } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { defineConfig, defineSystem } from 'dsp-harness';

const settings = fileURLToPath(new URL('nats.conf', import.meta.url));

/** All logs are in one stream: a message's subject is the log that it belongs to. */
const stream = 'logs';

const nats = defineSystem({
  description: 'NATS servers with one JetStream stream, replicated to all of them',
  command: ({ id, members, listenHost, dataFolder }) => [
    'nats-server',
    `--config=${settings}`,
    `--name=${id}`,
    `--addr=${listenHost}`,
    '--http_port=8222',
    '--jetstream',
    `--store_dir=${dataFolder}`,
    '--cluster_name=dsp',
    `--cluster=nats://${listenHost}:6222`,
    `--cluster_advertise=${id}:6222`,
    `--routes=${members.map((each) => `nats://${each}:6222`).join()}`,
  ],
  environment: ({ options }) => ({ SYNC_INTERVAL: `"${options['sync-interval'] ?? '2m'}"` }),
  ports: { client: 4222, peers: [6222], others: { monitoring: 8222 } },
  events: { election: { log: 'JetStream cluster new stream leader' } },
  options: {
    storage: { description: 'where the servers keep messages [file]', values: ['file', 'memory'] },
    'sync-interval': {
      description: 'when the servers sync their files: after each message, or at times [2m]',
      values: ['always', '2m'],
    },
    publish: {
      description:
        'JetStream acknowledges a message that is in the stream; core NATS only passes it on [jetstream]',
      values: ['jetstream', 'core'],
    },
  },
  offers: ['append-to-log', 'read-log', 'add-to-set', 'read-set'],
  async setUp({ n1 }, { options, signal }) {
    const storage = options['storage'] === 'memory' ? StorageType.Memory : StorageType.File;
    const config = { name: stream, subjects: [`${stream}.*`], num_replicas: 3, storage };
    await using connection = await open(n1);
    const { streams } = await jetstreamManager(connection, { checkAPI: false });
    // The servers are up before they have elected who may make a stream.
    while (!(await streams.add(config).catch(() => false))) await sleep(200, undefined, { signal });
  },
  async status({ others: { monitoring } }, { signal }) {
    const url = `http://${monitoring.host}:${monitoring.port}/jsz?streams=true`;
    const { account_details } = (await (await fetch(url, { signal })).json()) as StreamDetails;
    return { leader: account_details?.[0]?.stream_detail?.[0]?.cluster.leader };
  },
  async connect(address, { options }) {
    const connection = await open(address);
    const { streams } = await jetstreamManager(connection, { checkAPI: false });
    const append = async (log: string, record: number): Promise<number> => {
      const subject = `${stream}.${log}`;
      const { seq } = await jetstream(connection).publish(subject, `${record}`, { retries: 0 });
      return seq;
    };
    /** The first record of the log from a sequence number on. */
    const read = async (log: string, from: number): Promise<[number, number][]> => {
      const next = { seq: Math.max(1, from), next_by_subj: `${stream}.${log}` };
      const message = await streams.getMessage(stream, next);
      return message ? [[message.seq, Number(message.string())]] : [];
    };
    return {
      'append-to-log': append,
      'read-log': read,
      async 'add-to-set'(set, element) {
        if (options['publish'] !== 'core') return void (await append(set, element));
        connection.publish(`${stream}.${set}`, `${element}`);
        await connection.flush();
      },
      async 'read-set'(set) {
        const elements: number[] = [];
        for (let from = 1; ;) {
          const [record] = await read(set, from);
          if (record === undefined) return elements;
          elements.push(record[1]);
          from = record[0] + 1;
        }
      },
      isOpen: () => !connection.isClosed(),
      close: () => connection.close(),
    };
  },
});

interface StreamDetails {
  readonly account_details?: readonly {
    readonly stream_detail?: readonly { readonly cluster: { readonly leader?: string } }[];
  }[];
}

async function open({ host, port }: { readonly host: string; readonly port: number }) {
  const servers = `${host}:${port}`;
  const connection = await connect({ servers, ignoreClusterUpdates: true, reconnect: false });
  return Object.assign(connection, { [Symbol.asyncDispose]: () => connection.close() });
}

export default defineConfig({
  systems: { nats },
  system: 'nats',
  workload: 'log',
  option: { 'stale-ms-max': 'unlimited' }, // A leader that was replaced still answers reads.
  nodes: 3,
});
