import { expect, test } from 'vitest';
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { simPlan } from '../../run/plan/plan.fixture.ts';
import { guessSmallerRuns } from './guesses.ts';

const fault = (seconds: number, f: string, family = 'kill'): ScheduledOperation => ({
  atNs: seconds * 1e9,
  thread: `nemesis:${family}`,
  f,
  value: null,
});
const operations = [
  fault(1, 'start'),
  fault(2, 'stop'),
  fault(5, 'start', 'pause'),
  fault(10, 'start'),
  fault(14, 'stop'),
  ...Array.from({ length: 300 }, (_, n) => ({
    atNs: n * 1e8,
    thread: 0,
    f: 'read',
    key: n % 10,
    value: null,
  })),
].toSorted((a, b) => a.atNs - b.atNs);
const plan = { ...simPlan({}), schedule: { calm: true, operations } };
const around = (...timesNs: number[]) =>
  guessSmallerRuns(plan, { timesNs, keys: new Set([0]) }).map(({ schedule }) => schedule);

test('the first guess is the evidence with the active faults, moved to the start', () => {
  expect(around(11e9, 12e9)[0]).toMatchObject({
    calm: false,
    operations: [fault(0, 'start', 'pause'), fault(0.3, 'start'), { atNs: 1.3e9 }, { atNs: 2.3e9 }],
  });
});

test('evidence after the load keeps the final reads, and the fault until it is healed', () => {
  const [first] = around(11e9, 40e9);
  expect(first!.calm).toBe(true);
  expect(first!.operations.findLast(isFault)).toEqual(fault(4.3, 'stop'));
});

test('no guess is as large as the run, and without evidence in the load there is none', () => {
  for (const guess of around(0, 29.9e9))
    expect(guess.operations.length).toBeLessThan(operations.length);
  expect([around(), around(40e9)]).toEqual([[], []]);
});

test('guesses keep the phases after the load if `once` or an invariant has found the failure', () => {
  const calmOf = (isInspected: boolean) =>
    guessSmallerRuns(plan, { timesNs: [11e9], keys: new Set([0]), isInspected }).map(
      (each) => each.schedule.calm,
    );
  expect([new Set(calmOf(true)), new Set(calmOf(false))]).toEqual([
    new Set([true]),
    new Set([false]),
  ]);
});

test('a later fault gets a separate guess if the failure showed only after the load', () => {
  const hasPauseAlone = (isInspected: boolean): boolean =>
    guessSmallerRuns(plan, { timesNs: [3e9], keys: new Set([0]), isInspected }).some(
      ({ schedule }) =>
        schedule.operations
          .filter(isFault)
          .map(({ thread }) => thread)
          .join() === 'nemesis:pause',
    );
  expect([hasPauseAlone(true), hasPauseAlone(false)]).toEqual([true, false]);
});
