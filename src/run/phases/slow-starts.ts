/**
 * Gives slow nodes time to restart. A service may need half a minute to start after a kill. That
 * time must count neither as the calm period between two faults nor against the recovery bound, so
 * both wait until the node is ready.
 */
import { firstStartFactor } from '../../core/faults/restarts.ts';
import { mapNext, pending } from '../../core/generator/step.ts';
import { roleAt } from '../../core/model/roles.ts';
import { roleOf } from '../../core/model/topology.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { Nodes, Restart } from '../../core/seams/runtime.ts';
import { type Clock, nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';
import type { RunContext } from './run-context.ts';

/**
 * A start that takes at least this long is slow. A shorter one delays no fault, so that a crash
 * during crash recovery is still tested.
 */
const slowStartNs = 2 * nsPerSecond;
const pollNs = 100 * nsPerMs;

/** When the last slow start ended, in the history's time. Infinite while one is in progress. */
export function slowStartEndNs({ plan, resolved, cluster, originNs }: RunContext): number {
  const { topology, nodes, clock } = cluster;
  const nowNs = clock.now();
  // Members of a replicated group are not waited for: the group serves without one member, and
  // overlapping faults are what tests it.
  const isGroupMember = ({ node }: Restart): boolean => {
    const role = roleOf(topology, node)!;
    const { dependsOn = [] } = roleAt({ system: resolved.system, topology }, node);
    return role.replicated === true && role.nodes.length > 1 && dependsOn.length === 0;
  };
  const ends = (nodes.restarts?.() ?? [])
    .filter((each) => (each.readyNs ?? nowNs) - each.launchedNs >= slowStartNs)
    .filter((each) => !isGroupMember(each))
    .map(({ launchedNs, readyNs, firstStartNs }) => {
      const limitNs = Math.max(plan.readyTimeoutMs * nsPerMs, firstStartFactor * firstStartNs);
      // A start in progress delays faults (Infinity) until its limit, and is ignored (-Infinity)
      // after that.
      return readyNs ?? (nowNs < launchedNs + limitNs ? Infinity : -Infinity);
    });
  return Math.max(...ends) - originNs;
}

/**
 * Delays each fault of one nemesis until its whole calm period has passed after `readyNs`. Healing
 * is never delayed, because the starting node may be waiting for it.
 */
export function calmAfter(readyNs: () => number, faults: Generator): Generator {
  /**
   * Wraps `inner` with the state of the current calm period. `sinceNs` is when the period began,
   * and `calmNs` its length, which is known once `inner` has offered the next fault. `dueNs`
   * remembers the postponed time, even if the node is killed again.
   *
   * For example, a fault is healed at 10 s and the next is offered at 13 s. If the node is ready at
   * 30 s, that fault is postponed to 33 s.
   */
  const postponing = (
    inner: Generator,
    sinceNs?: number,
    calmNs?: number,
    dueNs = 0,
  ): Generator => ({
    step(context) {
      const { timeNs } = context;
      const beganNs = sinceNs ?? timeNs;
      const step = inner.step(context);
      if (step.kind === 'operation' && step.operation.f === 'start') {
        const lengthNs = calmNs ?? timeNs - beganNs;
        const untilNs = Math.max(dueNs, readyNs() + lengthNs);
        const held = postponing(inner, beganNs, lengthNs, untilNs === Infinity ? dueNs : untilNs);
        // `untilNs` is Infinity while a node is starting, so the wait is a poll.
        if (timeNs < untilNs) return pending(held, Math.min(untilNs, timeNs + pollNs));
      }
      return mapNext(step, (next) => postponing(next, beganNs));
    },
    update: (context, entry) => postponing(inner.update(context, entry), entry.timeNs),
  });
  return postponing(faults);
}

/** Waits for restarted nodes. One that takes too long is left to the check of recovery. */
export async function untilRestarted(
  nodes: Pick<Nodes, 'restarts'>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const healedNs = clock.now();
  while (!signal.aborted) {
    const restarts = nodes.restarts?.() ?? [];
    // A node may be unable to start until the one that it depends on is ready.
    const sinceNs = Math.max(healedNs, ...restarts.map(({ readyNs }) => readyNs ?? healedNs));
    const isAwaited = ({ readyNs, firstStartNs }: Restart): boolean =>
      readyNs === undefined && clock.now() < sinceNs + firstStartFactor * firstStartNs;
    if (!restarts.some(isAwaited)) return;
    await sleep(clock, pollNs);
  }
}
