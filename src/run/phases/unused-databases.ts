/**
 * Ends a run before its load if the service works without the databases that dsp started. It then
 * keeps its data elsewhere, perhaps in the developer's own database.
 */
import { fields } from '../../core/data/fields.ts';
import type { Entry } from '../../core/history/entry.ts';
import { hasExternalRoles } from '../../core/model/roles.ts';
import { nsPerSecond, sleep } from '../../core/time.ts';
import { type CheckResult, unknown } from '../../core/findings/verdict.ts';
import { isDatabase } from '../../wire/database-addresses.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { RunContext } from './run-context.ts';

const mark = 'unused-databases';

/**
 * How long to wait for a connection to a database. A service that writes in the background may
 * connect only after it has responded.
 */
const waitSeconds = 5;
const pollSeconds = 0.25;

/** If no role has used any database, records that and resolves to false. */
export async function usesDatabases(
  { resolved: { system }, cluster: { topology, links, clock }, signal }: RunContext,
  interpreter: Interpreter,
): Promise<boolean> {
  const databases = topology.roles.filter(({ name }) => isDatabase(system.roles[name]!));
  // The check concerns only the databases whose role is marked `readyMade`.
  const roles = databases.map(({ name }) => name).filter((name) => system.roles[name]!.readyMade);
  // The check does not apply to nodes that dsp did not start, whose traffic need not pass the
  // links.
  if (roles.length === 0 || hasExternalRoles(system)) return true;
  const databaseNodes = new Set<string>(databases.flatMap(({ nodes }) => nodes));
  const services = new Set<string>(topology.nodes.filter((node) => !databaseNodes.has(node)));
  // Clients that use a database directly prove its use. Otherwise their traffic to it comes from
  // the user's checks, so only links from the services count.
  if (databases.some(({ servesClients }) => servesClients)) return true;
  const inbound = topology.links.filter(
    ({ from, to }) => services.has(from) && databaseNodes.has(to),
  );
  for (let waited = 0; waited < waitSeconds; waited += pollSeconds) {
    for (const link of inbound) if (await links.wasUsed(link, 'blackhole')) return true;
    if (signal.aborted) return false;
    await sleep(clock, pollSeconds * nsPerSecond);
  }
  interpreter.note(mark, { roles });
  return false;
}

/** The result for a run that ended in this way; none for any other. */
export function unusedDatabasesCheck(marks: readonly Entry[]): CheckResult[] {
  const roles = fields(marks.find(({ f }) => f === mark)?.value)['roles'];
  if (!Array.isArray(roles)) return [];
  const names = roles.join(' or ');
  const summary = `no role connected to ${names} by the end of the smoke test, so the load was not started: the service may be using another database; check that its settings have ${names} as the host`;
  return [{ checker: mark, verdict: unknown('assumption-broken'), findings: [], summary }];
}
