/** Finds out how SQL servers are arranged, and proves that they share their data. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../core/errors.ts';
import { askEach, listNodes, notJoined } from '../servers.ts';
import type { Server } from '../stock-client.ts';
import type { SqlServerConnection, SqlRole } from './dialect.ts';
import { sessionTables } from './session.ts';

export interface SqlLayout {
  /** The nodes that pass statements on to another node. */
  readonly proxies: ReadonlySet<string>;
  /** The roles of servers that sessions write to. */
  readonly writable: readonly SqlRole[];
  /** As with Galera and CockroachDB, so that no node is the leader. */
  readonly hasSeveralPrimaries: boolean;
}

export type OpenSql = (server: Server, lifetime: AbortSignal) => Promise<SqlServerConnection>;

interface Described {
  readonly server: Server;
  readonly role: SqlRole;
  readonly id?: string;
  readonly port?: number;
}

/** Also creates the tables. Throws unless a write at each primary reaches all of `clients`. */
export async function setUpLayout(
  servers: readonly Server[],
  open: OpenSql,
  lifetime: AbortSignal,
): Promise<SqlLayout> {
  const all: Described[] = await askEach(servers, lifetime, async (server, own) => {
    const connection = await open(server, own);
    return { role: await connection.role(), ...(await connection.instance()) };
  });
  const clients = all.filter(({ server }) => server.servesClients);
  // Where servers replicate from each other, every one of them is a replica.
  const hasPrimary = all.some(({ role }) => role === 'primary');
  const writable: SqlRole[] = hasPrimary ? ['primary'] : ['primary', 'writable-replica'];
  const writers = clients.filter(({ role }) => writable.includes(role));
  if (writers.length === 0) throw new Error(`there is no primary among ${listNodes(clients)}`);

  let sharing: readonly Server[] = [];
  for (const { server } of writers) {
    const marker = await writeMarker(await open(server, lifetime), server === writers[0]!.server);
    sharing = await serversWithMarker(server, marker, all, open, lifetime);
  }
  const proxies = all.filter((each) => isProxy(each, all));
  const primaries = all.filter(
    (each) =>
      writable.includes(each.role) && sharing.includes(each.server) && !proxies.includes(each),
  );
  return {
    proxies: new Set(proxies.map(({ server }) => server.node)),
    writable,
    hasSeveralPrimaries: primaries.length > 1,
  };
}

/** Whether the server that replied listens at another port, or is a node outside `clients`. */
function isProxy({ server, id, port }: Described, all: readonly Described[]): boolean {
  if (port && port !== server.listenPort) return true;
  const isBackEnd = (other: Described): boolean =>
    !other.server.servesClients && other.id === id && other.port === other.server.listenPort;
  return server.servesClients && id !== undefined && all.some(isBackEnd);
}

async function writeMarker(connection: SqlServerConnection, creates: boolean): Promise<string> {
  await connection.useDatabase({ creates });
  if (creates)
    for (const table of [...sessionTables, 'dsp_markers (marker VARCHAR(36) PRIMARY KEY)'])
      await connection.query(`CREATE TABLE IF NOT EXISTS ${table}`);
  const marker = randomUUID();
  await connection.query('INSERT INTO dsp_markers VALUES (?)', [marker]);
  return marker;
}

const markerPollMs = 200;
const markerPollsMax = 10;

/** Waits for the marker at each server. Throws if it does not reach one of `clients`. */
async function serversWithMarker(
  writer: Server,
  marker: string,
  all: readonly Described[],
  open: OpenSql,
  lifetime: AbortSignal,
): Promise<Server[]> {
  const servers = all.map(({ server }) => server);
  const reads = await askEach(servers, lifetime, async (server, own) => {
    const connection = await open(server, own);
    let problem = await whyUnreadable(connection, marker);
    for (let polls = 0; polls < markerPollsMax && problem !== undefined; polls++) {
      await sleep(markerPollMs, undefined, { signal: own });
      problem = await whyUnreadable(connection, marker);
    }
    return { problem };
  });
  const missing = reads.filter(({ server, problem }) => server.servesClients && problem);
  if (missing.length > 0) {
    const evidence = `a write at ${writer.node} does not reach ${listNodes(missing)}`;
    throw new Error(notJoined(`${evidence} (${missing[0]!.problem})`));
  }
  return reads.filter(({ problem }) => problem === undefined).map(({ server }) => server);
}

async function whyUnreadable(
  connection: SqlServerConnection,
  marker: string,
): Promise<string | undefined> {
  try {
    await connection.useDatabase();
    const rows = await connection.query('SELECT 1 FROM dsp_markers WHERE marker = ?', [marker]);
    return rows.length > 0 ? undefined : 'the row is missing';
  } catch (error) {
    return messageOf(error);
  }
}
