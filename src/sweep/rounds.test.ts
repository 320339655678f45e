import { expect, test } from 'vitest';
import { scenarioStepName } from '../core/model/scenarios.ts';
import type { SweepStep } from '../core/model/sweep.ts';
import { Rounds } from './rounds.ts';
import type { Step } from './step.ts';

const stepOf = (name: SweepStep): Step => ({
  name,
  kind: name.fault,
  target: name.target,
  family: name.fault,
  faults: [],
  run: () => Promise.resolve(),
});
const kill = stepOf({ id: 'kill:all', fault: 'kill', target: 'all' });

/** Runs rounds of ten seconds until they are over, and returns their number. */
function roundsRun(
  steps: readonly Step[],
  { seconds = Infinity, violationIn = Infinity, missIn = Infinity } = {},
): number {
  const state = { secondsLeft: seconds, mayContinue: () => true, has: () => false };
  const rounds = new Rounds(steps, 5, state);
  do {
    state.secondsLeft -= 10;
    if (rounds.current === violationIn) state.has = () => true;
    if (rounds.current === missIn) rounds.noteMiss();
  } while (rounds.next().length > 0);
  return rounds.current;
}

test('a cluster runs all its rounds, unless one has a violation or a miss', () => {
  expect(roundsRun([kill])).toBe(5);
  expect(roundsRun([kill], { violationIn: 2 })).toBe(2);
  expect(roundsRun([kill], { missIn: 3 })).toBe(3);
});

test('no round begins that the time limit might cut off', () => {
  expect(roundsRun([kill], { seconds: 45 })).toBe(3);
});

test("a cluster runs a user's scenario once, and so the steps beside it", () => {
  expect(roundsRun([kill, stepOf(scenarioStepName('failover'))])).toBe(1);
});
