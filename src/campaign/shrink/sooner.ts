/** Passes that change times: they remove unnecessary waiting and round the times of operations. */
import type { ScheduledOperation } from '../../core/model/schedule.ts';
import { nsPerMs } from '../../core/time.ts';
import { firstOf, type Pass } from './pass.ts';
import { withOperations, type ScheduledPlan } from './scheduled-plan.ts';

/** Shortening a smaller gap is not worth a run. */
const gapMsMin = 20;
/** The minimum length of a shortened gap, because simultaneous events are hard to read. */
const gapMsLeast = 5;

/**
 * From the longest gap to the shortest. Each is first reduced to the minimum; if that fails, to
 * half its length.
 */
export const shorterGaps: Pass = {
  name: 'shorter-gaps',
  description: 'lets what follows a pause come sooner',
  async run(plan, attempt) {
    let smallest = plan;
    const places = gapsOf(plan)
      .map((gapNs, place) => ({ gapNs, place }))
      .filter(({ gapNs }) => gapNs >= gapMsMin * nsPerMs)
      .toSorted((a, b) => b.gapNs - a.gapNs);
    for (const { place } of places)
      smallest = await firstOf(smallest, withShorterGap(smallest, place), attempt);
    return smallest;
  },
};

/** Tries multiples of ten milliseconds, then whole milliseconds. */
export const rounderTimes: Pass = {
  name: 'rounder-times',
  description: 'rounds the times of all operations',
  run: (plan, attempt) =>
    firstOf(
      plan,
      [10, 1]
        .map((ms) => at(plan, ({ atNs }) => Math.round(atNs / (ms * nsPerMs)) * ms * nsPerMs))
        .slice(0, isRound(plan, 10) ? 0 : isRound(plan, 1) ? 1 : 2),
      attempt,
    ),
};

const isRound = ({ schedule }: ScheduledPlan, ms: number): boolean =>
  schedule.operations.every(({ atNs }) => atNs % (ms * nsPerMs) === 0);

/** The times between consecutive operations; the first gap starts at the beginning of the load. */
const gapsOf = ({ schedule: { operations } }: ScheduledPlan): number[] =>
  operations.map(({ atNs }, place) => atNs - (operations[place - 1]?.atNs ?? 0));

function withShorterGap(plan: ScheduledPlan, place: number): ScheduledPlan[] {
  const gapNs = gapsOf(plan)[place]!;
  const lengths = [gapMsLeast * nsPerMs, Math.round(gapNs / 2)];
  return lengths.map((lengthNs) =>
    at(plan, ({ atNs }, each) => (each < place ? atNs : atNs - gapNs + lengthNs)),
  );
}

const at = (
  plan: ScheduledPlan,
  timeOf: (operation: ScheduledOperation, place: number) => number,
): ScheduledPlan =>
  withOperations(
    plan,
    plan.schedule.operations.map((operation, place) => ({
      ...operation,
      atNs: timeOf(operation, place),
    })),
  );
