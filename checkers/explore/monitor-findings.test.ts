import { expect, test } from 'vitest';
import { type CheckResult, type Finding, invalid } from '../../src/core/findings/verdict.ts';
import { phaseProcess } from '../../src/core/history/entry.ts';
import { inputOf } from '../input.fixture.ts';
import { withOneFindingPerCause, withTrials } from './monitor-findings.ts';
import { seen, single, trialOf } from './trials.fixture.ts';

const start = single(() => []);
const crash = 'api exited with exit code 1';

const check = (checker: string, findings: Finding[]): CheckResult => ({
  checker,
  verdict: invalid('liveness'),
  summary: '',
  findings,
});
const confirmed: Finding = {
  type: 'crash',
  kind: 'liveness',
  summary: 'crash',
  entries: [2],
  details: { subject: start.subject, comparison: {} },
};

/** Judges two trials, each after an exit. Returns the checks `explore` and `unexpected-exits`. */
function judge(seenByTrials: object, ofExplore: Finding[], kind: Finding['kind'] = 'liveness') {
  const exit = { f: 'node-exited', value: { node: 'api', how: 'exit code 1' } };
  const value = { ...trialOf(seen([500], [], seenByTrials)), isRepetition: false };
  const trial = { f: 'explore-trial', value };
  const marks = [{ f: 'explore-subject', value: start }, exit, trial, exit, trial];
  const input = inputOf(
    marks.map((mark) => Object.assign({ process: phaseProcess, type: 'info' as const }, mark)),
  );
  const exits = [1, 3].map((index) => ({ type: 'exit', kind, summary: 'exit', entries: [index] }));
  const monitor = withTrials(check('unexpected-exits', exits), input);
  return withOneFindingPerCause([check('explore', ofExplore), monitor]);
}

test('a crash that a trial has reproduced is left to that trial', () => {
  expect(judge({ crash }, [confirmed])).toMatchObject([
    { findings: [confirmed] },
    { verdict: { verdict: 'valid' }, findings: [] },
  ]);
});

test('a panic makes the crash of its trial a violation of safety', () => {
  expect(judge({ crash }, [confirmed], 'safety')).toMatchObject([
    { verdict: invalid('safety'), findings: [{ kind: 'safety' }] },
    { findings: [] },
  ]);
});

test('a crash that has not recurred is one violation, which names its trial', () => {
  expect(judge({ crash }, [])[1]).toMatchObject({
    verdict: invalid('liveness'),
    findings: [{ summary: expect.stringContaining('that was in a trial of a, after') }],
  });
});

test("a trial's crash does not stand for an exit between trials", () => {
  expect(judge({}, [confirmed])[1]!.verdict).toEqual(invalid('liveness'));
});

test('a warning does not stand for a crash that no restart policy covers', () => {
  const covered: Finding = { ...confirmed, kind: 'note' };
  expect(judge({ crash }, [covered])[1]!.verdict).toEqual(invalid('liveness'));
});

test('a service that stays down because it exits at each start is one finding', () => {
  const down: Finding = { type: 'not-restarted', kind: 'liveness', summary: 'down', entries: [] };
  const loop = { ...down, type: 'crash-loop', summary: 'stale lock' };
  const checks = withOneFindingPerCause([check('explore', [down]), check('loops', [loop])]);
  expect(checks.flatMap(({ findings }) => findings)).toMatchObject([
    { summary: 'down; stale lock' },
  ]);
});
