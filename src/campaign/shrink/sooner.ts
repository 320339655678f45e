/**
 * The shrinking passes that change times: they shorten idle gaps and round the times of operations.
 */
import type { ScheduledOperation } from '../../core/model/schedule.ts';
import { nsPerMs } from '../../core/time.ts';
import { firstFailing, type ShrinkPass } from './pass.ts';
import { withOperations, type ScheduledPlan } from './scheduled-plan.ts';

/** Shortening a smaller gap is not worth a run. */
const worthwhileGapMs = 20;
/** The minimum length of a shortened gap, because simultaneous events are hard to read. */
const shortenedGapMs = 5;

/**
 * Works from the longest gap to the shortest. Each is first reduced to the minimum, and if the run
 * then passes, to half its length instead.
 */
export const shorterGaps: ShrinkPass = {
  name: 'shorter-gaps',
  description: 'shortens idle periods',
  async run(plan, attempt) {
    let smallest = plan;
    const gaps = gapsOf(plan)
      .map((gapNs, index) => ({ gapNs, index }))
      .filter(({ gapNs }) => gapNs >= worthwhileGapMs * nsPerMs)
      .toSorted((a, b) => b.gapNs - a.gapNs);
    for (const { index } of gaps)
      smallest = await firstFailing(smallest, withShorterGap(smallest, index), attempt);
    return smallest;
  },
};

/** Tries multiples of ten milliseconds, then whole milliseconds. */
export const rounderTimes: ShrinkPass = {
  name: 'rounder-times',
  description: 'rounds the times of all operations',
  run: (plan, attempt) => {
    // Skip each unit that the times are already multiples of, and any finer one.
    const unitsMs = isRound(plan, 10) ? [] : isRound(plan, 1) ? [10] : [10, 1];
    const candidates = unitsMs.map((ms) =>
      withTimes(plan, ({ atNs }) => Math.round(atNs / (ms * nsPerMs)) * ms * nsPerMs),
    );
    return firstFailing(plan, candidates, attempt);
  },
};

const isRound = ({ schedule }: ScheduledPlan, ms: number): boolean =>
  schedule.operations.every(({ atNs }) => atNs % (ms * nsPerMs) === 0);

/** The times between consecutive operations; the first gap starts at the beginning of the load. */
const gapsOf = ({ schedule: { operations } }: ScheduledPlan): number[] =>
  operations.map(({ atNs }, index) => atNs - (operations[index - 1]?.atNs ?? 0));

/** Two candidates with a shorter gap before the operation at `index`: the minimum, and half. */
function withShorterGap(plan: ScheduledPlan, index: number): ScheduledPlan[] {
  const gapNs = gapsOf(plan)[index]!;
  const lengths = [shortenedGapMs * nsPerMs, Math.round(gapNs / 2)];
  return lengths.map((lengthNs) =>
    withTimes(plan, ({ atNs }, i) => (i < index ? atNs : atNs - gapNs + lengthNs)),
  );
}

const withTimes = (
  plan: ScheduledPlan,
  timeOf: (operation: ScheduledOperation, index: number) => number,
): ScheduledPlan =>
  withOperations(
    plan,
    plan.schedule.operations.map((operation, index) => ({
      ...operation,
      atNs: timeOf(operation, index),
    })),
  );
