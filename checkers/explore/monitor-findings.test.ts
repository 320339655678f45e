import { expect, test } from 'vitest';
import { type CheckResult, type Finding, invalid } from '../../src/core/findings/verdict.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { withOneFindingPerTrialCrash } from './monitor-findings.ts';
import { seen, single, trialOf } from './trials.fixture.ts';

const start = single(() => []);
const exit = ['node-exited', { node: 'api', how: 'exit code 1' }] as const;
const trialWith = (crash?: string) =>
  [
    'explore-trial',
    { ...trialOf(seen([500], [], crash ? { crash } : {})), isRepetition: false },
  ] as const;
const crashed = trialWith('api exited with exit code 1');

const finding = (type: string, entries: number[], details?: object): Finding => ({
  type,
  kind: 'liveness',
  summary: type,
  entries,
  details,
});
const check = (checker: string, findings: Finding[]): CheckResult => ({
  checker,
  verdict: invalid('liveness'),
  summary: '',
  findings,
});
const confirmed = finding('crash', [2], { subject: start.subject, comparison: {} });

/** Returns the result of the monitor, which has reported the exit at index 1. */
function monitorAfter(trial: readonly [string, object], ofExplore: Finding[]): CheckResult {
  const marks = [['explore-subject', start] as const, exit, trial].map(
    ([f, value], index) => ({ index, timeNs: index, process: phaseProcess, f, value }) as Entry,
  );
  const exits = check('unexpected-exits', [finding('unexpected-exit', [1])]);
  return withOneFindingPerTrialCrash([check('explore', ofExplore), exits], marks)[1]!;
}

test('a crash that a trial has reproduced is left to that trial', () => {
  expect(monitorAfter(crashed, [confirmed])).toMatchObject({
    verdict: { verdict: 'valid' },
    findings: [],
  });
});

test('a crash that has not recurred stays a violation, and names its trial', () => {
  expect(monitorAfter(crashed, [])).toMatchObject({
    verdict: { verdict: 'invalid' },
    findings: [{ summary: expect.stringContaining('that was in a trial of a, after') }],
  });
});

test("a trial's crash does not stand for an exit between trials", () => {
  expect(monitorAfter(trialWith(), [confirmed]).findings).toMatchObject([
    { summary: 'unexpected-exit' },
  ]);
});

test('a warning does not stand for a crash that no restart policy covers', () => {
  const covered: Finding = { ...confirmed, kind: 'note' };
  expect(monitorAfter(crashed, [covered]).verdict.verdict).toBe('invalid');
});
