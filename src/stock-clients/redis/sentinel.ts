/** Asks a Sentinel about the servers that it monitors. */
import { environmentError } from '../../core/errors.ts';
import type { Server } from '../stock-client.ts';
import type { Fields, RedisConnection } from './connection.ts';

export interface Monitored {
  readonly primary: Fields;
  readonly replicas: readonly Fields[];
}

export async function monitoredBy(
  { send }: RedisConnection,
  masterName: string | undefined,
): Promise<Monitored> {
  const all = entriesOf(await send('SENTINEL', 'MASTERS'));
  if (all.length === 0) throw new Error('this Sentinel monitors no primary');
  const named = all.filter(({ name }) => masterName === undefined || name === masterName);
  if (named.length !== 1)
    throw environmentError(
      `the Sentinels monitor ${all.map(({ name }) => name).join(', ')}`,
      "name one of these: stockClient: { name: 'redis', masterName }",
    );
  const primary = named[0]!;
  // `SENTINEL REPLICAS` needs Redis 5.
  return { primary, replicas: entriesOf(await send('SENTINEL', 'SLAVES', primary['name']!)) };
}

/** A Sentinel that reaches no replica never fails over, and the run would pass for that reason. */
export function requireReplicas({ node }: Server, replicas: readonly Fields[]): void {
  if (replicas.some(({ runid, flags }) => runid && flags === 'slave')) return;
  const addresses = replicas.map(({ name }) => name).join(', ') || 'no address';
  throw new Error(
    `the Sentinel of ${node} reaches no replica (it knows ${addresses}); use --network own, or set replica-announce-ip`,
  );
}

/** The Sentinel that runs beside the node's server, if its role declares the port of one. */
export function sentinelBeside(server: Server): Server | undefined {
  const { others } = server.address;
  const address = others['sentinel'] ?? others['port26379'];
  // It need not respond, because an image may declare the port of a Sentinel that does not run.
  return address && { ...server, address: { ...address, others: {} }, servesClients: false };
}

/** Each entry is a list of names and values in turn. */
const entriesOf = (reply: unknown): Fields[] =>
  (reply as string[][]).map((words) =>
    Object.fromEntries(words.flatMap((word, at) => (at % 2 === 0 ? [[word, words[at + 1]]] : []))),
  );
