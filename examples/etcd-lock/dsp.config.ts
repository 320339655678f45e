import { defineConfig, defineSystem } from 'dsp-harness';

/** For how long etcd keeps a lock whose holder is silent, and a client relies on one. */
const leaseSeconds = 5;

const locks = defineSystem({
  description: 'locks in etcd that end with a lease, and a store that they protect',
  command: ({ id, members, listenHost, dataFolder }) => [
    'etcd',
    `--name=${id}`,
    `--data-dir=${dataFolder}`,
    `--listen-client-urls=http://${listenHost}:2379`,
    `--advertise-client-urls=http://${id}:2379`,
    `--listen-peer-urls=http://${listenHost}:2380`,
    `--initial-advertise-peer-urls=http://${id}:2380`,
    `--initial-cluster=${members.map((each) => `${each}=http://${each}:2380`).join()}`,
    '--snapshot-count=100',
  ],
  logs: 'etcd-raft',
  events: {
    'snapshot-taken': { log: 'saved snapshot' },
    election: { log: 'became leader at term' },
  },
  ports: { client: 2379, peers: [2380] },
  options: {
    fencing: {
      description: 'whether the store refuses writes of those who held the lock before [on]',
      values: ['on', 'off'],
    },
  },
  offers: ['lock', 'unlock', 'write-with-token'],
  async status(address, { signal }) {
    const { leader } = await ask<{ leader: string }>(address, 'maintenance/status', {}, signal);
    const { members } = await ask<Members>(address, 'cluster/member/list', {}, signal);
    const found = members.find(({ ID }) => ID === leader);
    return found ? { leader: found.name } : {};
  },
  connect(address, { options }) {
    const leases = new Map<string, string>();
    return {
      // The revision that made the lock is a fencing token: later locks have higher ones.
      async lock(name, signal) {
        const { ID } = await ask<Lease>(address, 'lease/grant', { TTL: leaseSeconds }, signal);
        const key = base64(`lock/${name}`);
        const isFree = { key, target: 'CREATE', create_revision: 0 };
        const take = { request_put: { key, lease: ID } };
        const txn = { compare: [isFree], success: [take] };
        const { succeeded, header } = await ask<Answer>(address, 'kv/txn', txn, signal);
        if (!succeeded) return false;
        leases.set(name, ID);
        return Number(header.revision);
      },
      async unlock(name, signal) {
        await ask(address, 'lease/revoke', { ID: leases.get(name) }, signal);
      },
      async 'write-with-token'(name, token, signal) {
        const key = base64(`protected/${name}`);
        const written = String(token).padStart(16, '0'); // etcd compares texts.
        const refusedAbove = base64(options['fencing'] === 'off' ? 'any' : written);
        const isNewer = { key, target: 'VALUE', result: 'GREATER', value: refusedAbove };
        const put = { request_put: { key, value: base64(written) } };
        const txn = { compare: [isNewer], failure: [put] };
        const { succeeded = false } = await ask<Answer>(address, 'kv/txn', txn, signal);
        return !succeeded;
      },
    };
  },
});

interface Lease {
  readonly ID: string;
}

interface Answer {
  readonly succeeded?: boolean;
  readonly header: { readonly revision: string };
}

interface Members {
  readonly members: readonly { readonly ID: string; readonly name: string }[];
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

async function ask<Reply>(
  { host, port }: { readonly host: string; readonly port: number },
  call: string,
  request: object,
  signal: AbortSignal,
): Promise<Reply> {
  const body = JSON.stringify(request);
  const answer = await fetch(`http://${host}:${port}/v3/${call}`, { method: 'POST', body, signal });
  if (!answer.ok) throw new Error(await answer.text());
  return (await answer.json()) as Reply;
}

export default defineConfig({
  systems: { locks },
  system: 'locks',
  workload: 'lock',
  option: { 'lease-ms': String(leaseSeconds * 1000), 'hold-ms': '500' },
  nodes: 3,
  concurrency: 10,
});
