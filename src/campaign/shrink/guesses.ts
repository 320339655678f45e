/**
 * Guesses small failing runs before the shrinker's systematic search starts. A guess is the few
 * seconds around the failure's evidence (the times and keys of its finding), moved to the start of
 * the load. A right guess skips the most expensive candidates of the search, which are nearly as
 * long as the original.
 */
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { FailureEvidence } from './evidence.ts';
import type { ScheduledPlan } from './scheduled-plan.ts';

/** How much of the load a guess keeps on each side of the evidence. */
const marginNs = 0.3 * nsPerSecond;
/** Extra time after the evidence, because some failures show late, as when a lock is released. */
const aftermathNs = 5 * nsPerSecond;

/** Returns the guesses, smallest and likeliest first. Each has fewer operations than the plan. */
export function guessSmallerRuns(plan: ScheduledPlan, evidence: FailureEvidence): ScheduledPlan[] {
  const { timesNs, keys, isInspected = false } = evidence;
  const { operations } = plan.schedule;
  const faults = operations.filter(isFault);
  const inLoad = timesNs.filter((ns) => ns <= (operations.at(-1)?.atNs ?? 0));
  const [firstNs] = inLoad;
  if (firstNs === undefined) return [];
  // Step 1: choose the window. It opens at the last fault that started before the evidence.
  const cause = faults.findLast(({ f, atNs }) => f === 'start' && atNs <= firstNs);
  // Keep recovery and final reads (`calm`) if the failure showed only there: in the inspection,
  // which checks invariants after the load, or in evidence later than the last operation.
  const calm = plan.schedule.calm && (isInspected || inLoad.length < timesNs.length);
  const healed = faults.find(({ f, atNs }) => f === 'stop' && atNs > firstNs);
  // The window closes at the last evidence. With `calm`, it closes when the fault is healed or, for
  // an inspection, soon after the first evidence: an invariant's finding names many actions, of
  // which the first few usually suffice.
  const calmEndNs = isInspected ? firstNs + marginNs : (healed?.atNs ?? firstNs);
  const lastNs = calm ? calmEndNs : inLoad.at(-1)!;
  const fromNs = Math.max(0, (cause?.atNs ?? firstNs) - marginNs);
  const window = between(operations, fromNs, lastNs + marginNs);
  // Step 2: narrow the window to the evidence's keys, and then to its very operations.
  const evidenceTimes = new Set(timesNs.map((ns) => ns - fromNs));
  const onSameKeys = window.filter(
    ({ key }) => key === undefined || keys.size === 0 || keys.has(key),
  );
  // The last operation is kept so that the load goes on until the nodes have traced the evidence.
  const evidenceOnly = onSameKeys.filter(
    (each) => isFault(each) || evidenceTimes.has(each.atNs) || each === onSameKeys.at(-1),
  );
  // A simulated run is identical up to where its load is cut, so the prefix is the safest guess.
  const prefix = between(operations, 0, lastNs + marginNs);
  const planOf = (kept: ScheduledOperation[]): ScheduledPlan => ({
    ...plan,
    schedule: { calm, operations: kept },
  });
  const later = isInspected ? beforeLaterFaults(operations, lastNs) : [];
  // Step 3: sort by size, and drop each guess that is not smaller than the next one or the plan.
  // The guesses about later faults come after the two smallest.
  return [
    evidenceOnly,
    onSameKeys,
    thinned(prefix),
    prefix,
    between(operations, 0, lastNs + aftermathNs),
  ]
    .toSorted((a, b) => a.length - b.length)
    .filter(({ length }, i, all) => length < (all[i + 1] ?? operations).length)
    .toSpliced(2, 0, ...later)
    .map(planOf);
}

/**
 * A fault may destroy background work long after its action has ended. So this returns a guess for
 * the next fault of each nemesis: the moments before that fault, without any other fault.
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

/** About how many client operations `thinned` keeps. */
const thinnedTo = 40;

/**
 * Keeps all faults and every n-th operation: many failures need load, but no particular operation.
 */
function thinned(operations: readonly ScheduledOperation[]): ScheduledOperation[] {
  const step = Math.ceil(operations.length / thinnedTo);
  return operations.filter((each, i) => isFault(each) || (operations.length - 1 - i) % step === 0);
}

/**
 * The operations in a time range, shifted to start at 0. Faults already active at `fromNs` start at
 * 0.
 */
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
