import { expect, test } from 'vitest';
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { seededRandom } from '../../core/random.ts';
import { simPlan } from '../../run/plan/plan.fixture.ts';
import { planSchema } from '../../store/plan-schema.ts';
import { repeatedSchedule } from './repeated.ts';

const plan = simPlan({ nemesis: ['kill'] });
const actions = [
  { atNs: 5, thread: 0, f: 'book', key: 2, value: 7 },
  { atNs: 9, thread: 3, f: 'cancel', key: 2, value: 8 },
];
const repeat = (operations: readonly ScheduledOperation[]) =>
  repeatedSchedule({ ...plan, schedule: { calm: true, operations } }, [1, 2, 3], seededRandom(1));

test('repeats actions on the keys of the workload, with ids that no trial uses', () => {
  const load = repeat(actions);
  expect(load.slice(0, 8).map(({ key }) => key)).toEqual([2, 2, 1, 1, 3, 3, 2, 2]);
  const ids = load.map(({ value }) => value as number).filter((id) => id % 10 !== 0);
  expect(new Set(ids).size).toBe(100);
});

test('repeats and stops a fault, with actions close to each start', () => {
  const operations = repeat([
    { atNs: 0, thread: 'nemesis:kill', f: 'start', value: 'n1' },
    ...actions,
  ]);
  expect(
    planSchema.safeParse({ ...plan, schedule: { calm: true, operations } }).error,
  ).toBeUndefined();
  const faults = operations.filter(isFault);
  expect(faults.map(({ value }) => value)).toEqual(['n1', null, 'n1', null, 'n1', null]);
  for (const start of faults.filter(({ f }) => f === 'start'))
    expect(
      operations.filter(({ atNs }) => Math.abs(atNs - start.atNs) < 2e8).length,
    ).toBeGreaterThan(10);
});
