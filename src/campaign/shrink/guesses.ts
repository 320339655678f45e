/**
 * Guesses at a small run from the evidence of its failure: the seconds around it, moved to the
 * beginning of the load. A right guess saves the most expensive candidates of a search, which are
 * nearly as long as the original.
 */
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { Evidence } from './evidence.ts';
import type { ScheduledPlan } from './scheduled-plan.ts';

const marginNs = 0.3 * nsPerSecond;
/** An operation may prove a failure only later, as a lock does when it is released. */
const aftermathNs = 5 * nsPerSecond;

/** The likeliest and smallest first. Each has fewer operations than the plan. */
export function guesses(plan: ScheduledPlan, evidence: Evidence): ScheduledPlan[] {
  const { timesNs, keys, isInspected = false } = evidence;
  const { operations } = plan.schedule;
  const faults = operations.filter(isFault);
  const inLoad = timesNs.filter((ns) => ns <= (operations.at(-1)?.atNs ?? 0));
  const [firstNs] = inLoad;
  if (firstNs === undefined) return [];
  const cause = faults.findLast(({ f, atNs }) => f === 'start' && atNs <= firstNs);
  // Final reads show a loss long after the fault that caused it.
  const calm = plan.schedule.calm && (isInspected || inLoad.length < timesNs.length);
  const healed = faults.find(({ f, atNs }) => f === 'stop' && atNs > firstNs);
  // An invariant names many actions, of which the first few usually suffice.
  const afterNs = isInspected ? firstNs + marginNs : (healed?.atNs ?? firstNs);
  const lastNs = calm ? afterNs : inLoad.at(-1)!;
  const fromNs = Math.max(0, (cause?.atNs ?? firstNs) - marginNs);
  const around = between(operations, fromNs, lastNs + marginNs);
  const named = new Set(timesNs.map((ns) => ns - fromNs));
  const ofKeys = around.filter(({ key }) => key === undefined || keys.size === 0 || keys.has(key));
  // The last operation keeps the load going until the nodes have traced the evidence.
  const bare = ofKeys.filter(
    (each) => isFault(each) || named.has(each.atNs) || each === ofKeys.at(-1),
  );
  // A simulated run is the same up to where its load is cut, so this guess is the safest.
  const until = between(operations, 0, lastNs + marginNs);
  const planOf = (kept: ScheduledOperation[]): ScheduledPlan => ({
    ...plan,
    schedule: { calm, operations: kept },
  });
  const later = isInspected ? beforeLaterFaults(operations, lastNs) : [];
  return [bare, ofKeys, thinned(until), until, between(operations, 0, lastNs + aftermathNs)]
    .toSorted((a, b) => a.length - b.length)
    .filter(({ length }, at, all) => length < (all[at + 1] ?? operations).length)
    .toSpliced(2, 0, ...later)
    .map(planOf);
}

/**
 * Work in the background may be lost to a fault long after its action has ended. So these are the
 * moments before the next fault of each nemesis, with that fault alone.
 */
function beforeLaterFaults(
  operations: readonly ScheduledOperation[],
  afterNs: number,
): ScheduledOperation[][] {
  const starts = operations.filter((each) => isFault(each) && each.f === 'start');
  const later = Map.groupBy(
    starts.filter(({ atNs }) => atNs > afterNs),
    ({ thread }) => thread,
  );
  return Array.from(later.values(), ([fault]) => {
    const alone = operations.filter((each) => !isFault(each) || each === fault);
    return between(alone, Math.max(0, fault!.atNs - marginNs), fault!.atNs + marginNs / 3);
  });
}

const thinnedTo = 40;

/** Many failures need some load, but no particular operation. */
function thinned(operations: readonly ScheduledOperation[]): ScheduledOperation[] {
  const step = Math.ceil(operations.length / thinnedTo);
  return operations.filter(
    (each, at) => isFault(each) || (operations.length - 1 - at) % step === 0,
  );
}

/** Faults that are in force at `fromNs` start at once. */
function between(
  operations: readonly ScheduledOperation[],
  fromNs: number,
  toNs: number,
): ScheduledOperation[] {
  const earlier = operations.filter((each) => isFault(each) && each.atNs < fromNs);
  const latest = new Map(earlier.map((each) => [each.thread, each]));
  const moved = (each: ScheduledOperation): ScheduledOperation => ({
    ...each,
    atNs: Math.max(0, each.atNs - fromNs),
  });
  return [
    ...latest.values().filter(({ f }) => f === 'start'),
    ...operations.filter(({ atNs }) => atNs >= fromNs && atNs <= toNs),
  ].map(moved);
}
