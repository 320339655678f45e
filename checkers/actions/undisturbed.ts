/**
 * Selects the actions of the load that no fault can have disturbed, so a failure is unexplained.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import { shutdownsIn } from '../../src/core/faults/restarts.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import { clientsHost } from '../../src/core/model/ids.ts';
import type { SimulatedRecord } from '../../src/core/model/simulated-record.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { nsPerMs, nsPerSecond } from '../../src/core/time.ts';
import { isReplyLost, noResponse, replyIn } from '../../src/core/history/request-line.ts';
import { faultImpactsIn } from '../availability/disturbances.ts';
import { rolesIn } from '../availability/roles.ts';

interface Period {
  readonly fromNs: number;
  readonly toNs: number;
}

/**
 * How long a fault still counts after the first success that follows it. A connection pool may hand
 * out broken connections for a while after it has handed out a good one.
 */
const aftermathNs = nsPerSecond;

/**
 * Returns the completed actions of the load that overlap no fault, in invocation order.
 *
 * For each action name and node, a fault counts until a second after that action has succeeded
 * there again. That covers a slow start and an open circuit breaker.
 */
export function undisturbedActions(
  actions: readonly PerformedAction[],
  marks: readonly Entry[],
  input: CheckInput & SimulatedRecord,
): PerformedAction[] {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  if (load === undefined) return [];
  const ended = actions.filter(({ index, returnNs }) => index > load.index && returnNs < Infinity);
  return [...Map.groupBy(ended, ({ node = '' }) => node)]
    .flatMap(([node, atNode]) => {
      const { faults, withUpgrades } = faultsOnPath(node, marks, input);
      const kinds = Map.groupBy(atNode, ({ action }) => action);
      // An upgrade excuses an unavailable instance, but no other kind of failure.
      return [...kinds.values()].flatMap((sameName) =>
        outsideFaults(faults, sameName)
          .filter((each) => !isUnavailable(each))
          .concat(outsideFaults(withUpgrades, sameName).filter(isUnavailable)),
      );
    })
    .filter((action) => !wasResetBySimulator(action, input))
    .toSorted((a, b) => a.index - b.index);
}

/**
 * Whether the simulator reset the client's connection during the action. Such a reset affects only
 * the request on that connection, so it is not treated as a period of faults.
 */
const wasResetBySimulator = (
  { requests, node, callNs, returnNs }: PerformedAction,
  { injected }: SimulatedRecord,
): boolean =>
  replyIn(requests.at(-1)) === noResponse.reset &&
  (injected?.resets ?? []).some(
    ({ from, to, atNs }) =>
      from === clientsHost && to === node && atNs >= callNs && atNs <= returnNs,
  );

/** Whether the action failed the way that requests do while their instance restarts. */
const isUnavailable = ({ requests }: PerformedAction): boolean =>
  requests.map(replyIn).some((reply) => /^50[234]$/.test(reply) || isReplyLost(reply));

/** Returns the actions that overlap no fault or its aftermath. Both lists are sorted by start. */
function outsideFaults(
  faults: readonly Period[],
  actions: readonly PerformedAction[],
): PerformedAction[] {
  const successes = actions.filter(({ outcome }) => outcome === 'ok');
  let latestNs = -Infinity;
  // For each fault, the time at which it and all earlier faults have stopped counting.
  const calmFromNs = faults.map(({ toNs }) => {
    const next = successes[firstWhere(0, successes.length, (i) => successes[i]!.callNs >= toNs)];
    latestNs = Math.max(latestNs, (next?.returnNs ?? Infinity) + aftermathNs);
    return latestNs;
  });
  return actions.filter(({ callNs, returnNs }) => {
    const startedFaults = firstWhere(0, faults.length, (i) => faults[i]!.fromNs > returnNs);
    return startedFaults === 0 || callNs >= calmFromNs[startedFaults - 1]!;
  });
}

/**
 * Returns the periods in which a fault may have disturbed requests to `node`.
 *
 * Another instance that is paused, killed or cut off may hold a lock, so its faults count. Its
 * graceful restart does not count: that is a deployment, which the remaining instances must
 * survive. An upgrade of the node's role counts only in `withUpgrades`, because its migration must
 * not break the old version.
 */
function faultsOnPath(
  node: string,
  marks: readonly Entry[],
  { nodes, history, injected }: CheckInput & SimulatedRecord,
): Record<'faults' | 'withUpgrades', Period[]> {
  const role = rolesIn(marks, nodes).find((each) => each.nodes.includes(node));
  // A sibling is another instance of the node's role, if these do not form a replicated group.
  const isSibling = (host: string): boolean =>
    host !== node && role?.replicated === false && role.nodes.includes(host);
  const shutdowns = shutdownsIn(marks);
  const shutdownIndexes = new Set<number | undefined>(shutdowns.map(({ index }) => index));
  // Graceful restarts count, unless a sibling exited by itself on the signal.
  const restarts = shutdowns
    .filter((each) => !isSibling(each.node) || each.endedBy !== 'itself')
    .map(({ atNs, tookMs }) => {
      const fromNs = atNs - history.header.originNs;
      return { fromNs, toNs: fromNs + tookMs * nsPerMs };
    });
  // So do the simulator's resets of connections that neither a client nor a sibling opened.
  const resets = (injected?.resets ?? [])
    .filter(({ from }) => from !== clientsHost && !isSibling(from))
    .map(({ atNs }) => ({ fromNs: atNs, toNs: atNs }));
  const others = faultImpactsIn(marks, nodes).filter(
    ({ source }) => !shutdownIndexes.has(source?.start.completion?.index),
  );
  const upgrades = new Set<Period>(
    others.filter(
      ({ source, touched }) =>
        source?.family === 'upgrade' && role?.replicated === false && touched?.has(node),
    ),
  );
  // A built-in failover makes open database connections read-only, and counts for the rest of the
  // run: a pool notices only when it next writes on such a connection, however late that is.
  const lasting = others
    .filter(({ source }) => source?.family === 'failover' && source.evidence.custom !== true)
    .map(({ fromNs }) => ({ fromNs, toNs: Infinity }));
  const withUpgrades = [...restarts, ...resets, ...others, ...lasting].toSorted(
    (a, b) => a.fromNs - b.fromNs,
  );
  return { faults: withUpgrades.filter((fault) => !upgrades.has(fault)), withUpgrades };
}
