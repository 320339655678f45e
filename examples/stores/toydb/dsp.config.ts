import { defineConfig, defineSystem } from 'dsp-harness';
import { ToydbClient } from './client.ts';

const numberOf = (member: string): string => member.slice(1);

const toydb = defineSystem({
  description: 'toydb with a synced log, and sets as rows of one table',
  command: ({ id, members, listenHost, dataFolder }) => [
    'env',
    `TOYDB_ID=${numberOf(id)}`,
    `TOYDB_DATA_DIR=${dataFolder}`,
    `TOYDB_LISTEN_SQL=${listenHost}:9601`,
    `TOYDB_LISTEN_RAFT=${listenHost}:9701`,
    ...members
      .filter((peer) => peer !== id)
      .map((peer) => `TOYDB_PEERS.${numberOf(peer)}=${peer}:9701`),
    'toydb',
    `--config=${import.meta.dirname}/toydb.yaml`,
  ],
  ports: { client: 9601, peers: [9701] },
  async status({ host, port }, { signal }) {
    using client = await ToydbClient.open(host, port, signal);
    return { leader: `n${await client.leader()}` };
  },
  async setUp({ n1 }, { signal }) {
    using client = await ToydbClient.open(n1.host, n1.port, signal);
    await client.execute('CREATE TABLE sets (id STRING PRIMARY KEY, name STRING, element INT)');
  },
  // No row is written twice, because toydb never releases the rows of a crashed transaction.
  offers: ['add-to-set', 'read-set'],
  async connect({ host, port }) {
    const client = await ToydbClient.open(host, port);
    return {
      async 'add-to-set'(set, element) {
        await client.execute(`INSERT INTO sets VALUES ('${set}/${element}', '${set}', ${element})`);
      },
      'read-set': (set) => client.execute(`SELECT element FROM sets WHERE name = '${set}'`),
      isOpen: () => !client.socket.destroyed,
      close: () => client[Symbol.dispose](),
    };
  },
});

export default defineConfig({
  systems: { toydb },
  system: 'toydb',
  workload: 'set',
  nodes: 3,
  rate: 10,
});
