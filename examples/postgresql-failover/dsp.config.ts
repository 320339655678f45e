import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem } from 'dsp-harness';
import pg from 'pg';

const server = fileURLToPath(new URL('node.sh', import.meta.url));

interface Address {
  readonly host: string;
  readonly port: number;
}

async function open({ host, port }: Address): Promise<pg.Client> {
  const client = new pg.Client({ host, port, user: 'postgres', connectionTimeoutMillis: 500 });
  client.on('error', () => {}); // An error also rejects the query that it concerns.
  await client.connect();
  return client;
}

async function isPrimary(client: pg.Client): Promise<boolean> {
  const { rows } = await client.query<{ standby: boolean }>(
    'SELECT pg_is_in_recovery() AS standby',
  );
  return !rows[0].standby;
}

/** As drivers do that know several hosts: takes the first that is a primary. */
async function findPrimary(nodes: Readonly<Record<string, Address>>, names: readonly string[]) {
  for (const name of names) {
    const client = await open(nodes[name]).catch(() => undefined);
    if (client && (await isPrimary(client))) return { name, client };
    await client?.end();
  }
  throw new Error('no server is a primary');
}

const postgresql = defineSystem({
  description: 'a PostgreSQL server, its standby, and a witness',
  // PostgreSQL refuses to run as root; in namespaces of its own it does not, and ends as a whole.
  command: [
    'unshare',
    '--map-user=1000',
    '--map-group=1000',
    '--ipc',
    '--pid',
    '--kill-child',
    server,
  ],
  environment: ({ id, listenHost, dataFolder, options }) => ({
    NAME: id,
    HOST: listenHost,
    DATA: dataFolder,
    STANDBYS: options['replication'] === 'asynchronous' ? '' : 'n1, n2',
    FAILOVER: options['failover'] ?? 'fenced',
  }),
  ports: { client: 5432 },
  options: {
    replication: {
      description: 'whether a commit waits for the standby [synchronous]',
      values: ['synchronous', 'asynchronous'],
    },
    failover: {
      description:
        'whether the old primary must have stopped before the standby takes over [fenced]',
      values: ['fenced', 'unfenced'],
    },
  },
  offers: ['add-to-set', 'read-set'],
  async status(address, { node }) {
    const client = await open(address);
    try {
      if (node === 'n3') {
        const { rows } = await client.query<{ holder: string }>('SELECT holder FROM lease');
        return { leader: rows[0].holder };
      }
      const other = node === 'n1' ? 'n2' : 'n1';
      return { leader: (await isPrimary(client)) ? node : other };
    } finally {
      await client.end();
    }
  },
  async connect(_, { node, nodes }) {
    const { name, client } = await findPrimary(nodes, node === 'n2' ? ['n2', 'n1'] : ['n1', 'n2']);
    return {
      answeredBy: name,
      async 'add-to-set'(set, element) {
        await client.query('INSERT INTO elements VALUES ($1, $2)', [set, element]);
      },
      async 'read-set'(set) {
        const statement = 'SELECT element FROM elements WHERE of = $1';
        const { rows } = await client.query<{ element: number }>(statement, [set]);
        return rows.map(({ element }) => element);
      },
      close: () => client.end(),
    };
  },
});

export default defineConfig({
  systems: { postgresql },
  system: 'postgresql',
  workload: 'set',
  nodes: 3,
  faultSeconds: [4, 8], // The standby takes over after four.
  readyTimeoutMs: 60_000, // The first start makes the databases.
});
