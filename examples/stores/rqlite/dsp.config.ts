import { type Address, defineConfig, defineSystem, SessionError } from 'dsp-harness';

const rqlite = defineSystem({
  description: 'rqlite with linearizable reads, and a snapshot every 100 entries',
  command: ({ id, members, listenHost, dataFolder }) => [
    'rqlited',
    `-node-id=${id}`,
    `-http-addr=${listenHost}:4001`,
    `-http-adv-addr=${id}:4001`,
    `-raft-addr=${listenHost}:4002`,
    `-raft-adv-addr=${id}:4002`,
    `-bootstrap-expect=${members.length}`,
    `-join=${members.map((member) => `${member}:4002`).join()}`,
    '-raft-log-level=DEBUG', // dsp reads the votes from the log.
    '-raft-snap=100',
    '-raft-snap-int=2s',
    dataFolder,
  ],
  ports: { client: 4001, peers: [4002] },
  logs: 'hashicorp-raft',
  events: { 'snapshot-taken': { log: 'snapshot complete up to' } },
  async status({ host, port }, { node, signal }) {
    const { store } = await (await fetch(`http://${host}:${port}/status`, { signal })).json();
    const progress = { generation: store.raft.term, highWaterMark: store.raft.commit_index };
    if (store.raft.state === 'Leader') return { leader: node, ...progress };
    // The fields are not read at one moment, so a deposed leader may still name itself.
    const named: string = store.leader.node_id;
    return { leader: named === node || named === '' ? undefined : named, ...progress };
  },
  async setUp({ n1 }) {
    await send(n1, 'execute', 'CREATE TABLE IF NOT EXISTS kv (k TEXT PRIMARY KEY, v)');
  },
  offers: ['get', 'put', 'add-to-counter', 'read-counter'],
  valueBytesMax: 16_384,
  async connect(address) {
    const execute = (...statement: unknown[]) => send(address, 'execute?redirect', ...statement);
    const read = (key: string) =>
      send(address, 'query?redirect&level=linearizable', 'SELECT v FROM kv WHERE k = ?', key);
    return {
      put: (key, value) => execute('REPLACE INTO kv VALUES (?, ?)', key, JSON.stringify(value)),
      get: async (key) => JSON.parse((await read(key)) ?? 'null'),
      'add-to-counter': (key, amount) =>
        execute(
          'INSERT INTO kv VALUES (?, ?) ON CONFLICT DO UPDATE SET v = v + excluded.v',
          key,
          amount,
        ),
      'read-counter': async (key) => (await read(key)) ?? 0,
    };
  },
});

/** Returns the first value. With `redirect`, a follower refuses instead of forwarding. */
async function send({ host, port }: Address, path: string, ...statement: unknown[]) {
  const response = await fetch(`http://${host}:${port}/db/${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify([statement]),
    redirect: 'manual',
  });
  const text = await response.text();
  if (response.status === 301 || text.includes('leader not found'))
    throw new SessionError('not-leader');
  if (!response.ok || text.includes('"error"')) throw new Error(text);
  return JSON.parse(text).results[0].values?.[0][0];
}

export default defineConfig({
  systems: { rqlite },
  system: 'rqlite',
  nodes: 3,
  rate: 30,
  readyTimeoutMs: 60_000,
});
