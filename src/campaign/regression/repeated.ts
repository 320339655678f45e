/**
 * Turns a short schedule of actions (calls of the user's service) into a long one: the same clients
 * repeat the same actions with new ids, while the same faults start and stop several times.
 */
import { loadNumber } from '../../services/actions/load.ts';
import type { Key } from '../../core/history/entry.ts';
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import type { Random } from '../../core/random.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import type { ScheduledPlan } from '../shrink/scheduled-plan.ts';

type Operations = readonly ScheduledOperation[];

const startsPerFamily = 3;
const actionsWithoutFaults = 100;
/**
 * Actions cost CPU time, so they are dense only in a window around the start of each fault. The
 * window opens `beforeFaultNs` before the start, and lasts `denseNs`.
 */
const beforeFaultNs = 300 * nsPerMs;
const denseNs = 1200 * nsPerMs;
/** The mean pause for each action, inside and outside such a window. */
const denseGapNs = 20 * nsPerMs;
const sparseGapNs = 250 * nsPerMs;

/**
 * Returns the long schedule. The plan's schedule must have an action. `keys` are those that the
 * workload may use.
 */
export function repeatedSchedule(
  plan: ScheduledPlan,
  keys: readonly Key[],
  random: Random,
): Operations {
  const actions = plan.schedule.operations.filter((each) => !isFault(each));
  const faults = repeatedFaults(plan, random);
  const denseFromNs = faults
    .filter(({ f }) => f === 'start')
    .map(({ atNs }) => atNs - beforeFaultNs);
  // The load ends shortly after the last fault. This is 0 if there are no faults.
  const endNs = faults.reduce((last, { atNs }) => Math.max(last, atNs + sparseGapNs), 0);
  const recordedKeys = [...new Set(actions.map(({ key }) => key))];
  const allKeys = [...new Set([...recordedKeys, ...keys])];
  const indexOfKey = new Map(recordedKeys.map((key, index) => [key, index]));
  const load: ScheduledOperation[] = [];
  let nowNs = 0;
  const isDense = (): boolean =>
    denseFromNs.some((fromNs) => nowNs >= fromNs && nowNs <= fromNs + denseNs);
  // Append copies of the actions until the faults are over or, without faults, until there are
  // enough.
  for (let copy = 0; endNs > 0 ? nowNs < endNs : load.length < actionsWithoutFaults; copy++) {
    // A code change moves the window of a race, so the gaps between actions vary, down to zero.
    const stretch = random.chance(1 / 3) ? 0 : 2 * random.fraction();
    for (const [index, action] of actions.entries()) {
      const gapNs = action.atNs - (actions[index - 1] ?? action).atNs;
      nowNs += Math.round(stretch * Math.min(gapNs, endNs > 0 ? denseGapNs : sparseGapNs));
      // Each copy moves on to the next keys, because some races need an unused one. Actions that
      // shared a key still share one.
      const key = allKeys[(copy * indexOfKey.size + indexOfKey.get(action.key)!) % allKeys.length];
      // The action's value is its id, which must be unique.
      const value = loadNumber(load.length);
      load.push({ ...action, atNs: nowNs, ...(key !== undefined && { key }), value });
    }
    // Pause before the next copy, but not beyond the start of the next dense window.
    const pauseNs = (0.5 + random.fraction()) * (isDense() ? denseGapNs : sparseGapNs);
    const upcomingNs = denseFromNs.filter((fromNs) => fromNs > nowNs);
    nowNs = Math.min(nowNs + Math.round(pauseNs * actions.length), ...upcomingNs);
  }
  return [...faults, ...load].toSorted((a, b) => a.atNs - b.atNs);
}

/**
 * Repeats the schedule's faults. Shrinking shortens faults and removes their stops, so the last
 * fault of each nemesis gets a stop after the plan's normal duration.
 */
function repeatedFaults({ schedule, stability }: ScheduledPlan, random: Random): Operations {
  const drawNs = ([min, max]: readonly [number, number]): number =>
    Math.round((min + (max - min) * random.fraction()) * nsPerSecond);
  const recorded = schedule.operations.filter(isFault);
  const starts = recorded.filter(({ f }) => f === 'start');
  // Each fault family has its own thread, so this holds the last start of each family.
  const lastStarts = new Map(starts.map((start) => [start.thread, start]));
  const faults: ScheduledOperation[] = [];
  let endNs = 0;
  // Append copies of the recorded faults, each after a calm period, until there are enough starts.
  for (
    let startCount = 0;
    startCount < startsPerFamily * lastStarts.size;
    startCount += starts.length
  ) {
    const offsetNs = endNs + beforeFaultNs + drawNs(stability.calmSeconds) - recorded[0]!.atNs;
    for (const [thread, last] of lastStarts) {
      for (const fault of recorded.slice(0, recorded.indexOf(last) + 1))
        if (fault.thread === thread) faults.push({ ...fault, atNs: fault.atNs + offsetNs });
      const atNs = last.atNs + offsetNs + drawNs(stability.faultSeconds);
      faults.push({ atNs, thread, f: 'stop', value: null });
      endNs = Math.max(endNs, atNs);
    }
  }
  return faults;
}
