import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem, fail } from 'dsp-harness';
import { createConnection, type Connection, type RowDataPacket } from 'mysql2/promise';

const server = fileURLToPath(new URL('galera.sh', import.meta.url));

const galera = defineSystem({
  description: 'a Galera cluster of MariaDB servers',
  // As root, rsync could not write what a server copies when it joins.
  command: ({ id, members, listenHost, temporaryFolder, options }) => [
    'unshare',
    '--map-user=1000',
    '--map-group=1000',
    server,
    `--bind-address=${listenHost}`,
    `--socket=${temporaryFolder}/socket`,
    `--wsrep-cluster-address=gcomm://${members.join()}`,
    `--wsrep-node-address=${id}`,
    `--wsrep-sync-wait=${options['wsrep-sync-wait'] ?? '1'}`,
  ],
  environment: ({ id, dataFolder }) => ({ NAME: id, DATA: dataFolder }),
  ports: { client: 3306, peers: [3306, 4567] },
  probe: 'mysql',
  events: { 'state-copied': { log: 'WSREP: SST received' } },
  options: {
    'wsrep-sync-wait': {
      description: 'whether a read waits for all that was committed before it (1) or not (0) [1]',
      values: ['0', '1'],
    },
  },
  offers: ['add-to-set', 'read-set'],
  async ready(address) {
    const client = await open(address);
    const [rows] = await client.query<RowDataPacket[]>("SHOW STATUS LIKE 'wsrep_ready'");
    await client.end();
    return rows[0]['Value'] === 'ON';
  },
  async setUp({ n1 }) {
    const client = await open(n1);
    await client.query('CREATE DATABASE dsp');
    await client.query('CREATE TABLE dsp.elements (k VARCHAR(40), v INT, PRIMARY KEY (k, v))');
    await client.end();
  },
  async connect(address) {
    const client = await open(address);
    return {
      async 'add-to-set'(set, element) {
        await client.query('INSERT INTO dsp.elements VALUES (?, ?)', [set, element]).catch(refused);
      },
      async 'read-set'(set) {
        const query = 'SELECT v FROM dsp.elements WHERE k = ?';
        const [rows] = await client.query<RowDataPacket[]>(query, [set]);
        return rows.map(({ v }) => Number(v));
      },
      close: () => client.end(),
    };
  },
});

/** Without a majority a server refuses a statement, before it has done anything. */
const notReady = 1047;

function refused(error: unknown): never {
  const { errno, message } = error as { errno?: number; message: string };
  throw errno === notReady ? fail(message) : error;
}

const open = ({ host, port }: { host: string; port: number }): Promise<Connection> =>
  createConnection({ host, port, user: 'root' });

export default defineConfig({
  systems: { galera },
  system: 'galera',
  workload: 'set',
  nodes: 3,
  network: 'own', // Servers tell each other addresses.
  faultSeconds: [8, 10], // A server that does not answer is excluded after five.
  readyTimeoutMs: 120_000, // The first start makes the databases, and copies them.
});
