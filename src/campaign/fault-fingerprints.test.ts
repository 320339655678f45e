import { expect, test } from 'vitest';
import type { Finding } from '../core/findings/verdict.ts';
import { kindOfFinding, mayStandFor, type FailureKind } from './fingerprint.ts';
import { fails } from './policy.ts';

const loss = 'invalid set-full lost-element';

const lossWith = (cause: Pick<Finding, 'faults' | 'clusterState'>): FailureKind =>
  kindOfFinding('set-full', { type: 'lost-element', summary: '', ...cause });

function isExcused(line: string, kind: FailureKind): boolean {
  const known = [{ fingerprint: line, readings: [line] }];
  return !fails(kind, { failOn: ['invalid'], known, path: undefined, warnings: [] });
}

test.for<[string, string[], boolean]>([
  [`${loss} [after failed-read]`, ['failed-read', 'power-loss'], true],
  [`${loss} [after failed-read]`, ['power-loss'], false],
  [`${loss} [after failed-read]`, [], false],
  [`${loss} [after partition]`, ['kill', 'partition'], true],
  [`${loss} [after any]`, ['power-loss'], true],
  [`${loss} [after any]`, [], true],
  [loss, [], true],
  [loss, ['power-loss'], false],
])('%s excuses a loss after %j: %s', ([line, faults, expected]) => {
  expect(isExcused(line, lossWith({ faults }))).toBe(expected);
});

test('only its own line excuses a split brain, whatever the fault', () => {
  const [afterKill, afterPartition] = ['kill', 'partition'].map((family) =>
    lossWith({ faults: [family], clusterState: 'two-writers' }),
  );
  for (const line of [loss, `${loss} [after kill]`, `${loss} [after any]`]) {
    expect(isExcused(line, afterKill!)).toBe(false);
    expect(mayStandFor(line, afterKill!)).toBe(true);
  }
  expect(isExcused(`${loss} [with two writers]`, afterKill!)).toBe(true);
  expect(isExcused(`${loss} [with two writers]`, afterPartition!)).toBe(true);
});

test('a failed assertion has one line for all faults, which replaces a line for one of them', () => {
  const line = 'invalid log-patterns log-pattern panic: x';
  const crash = { type: 'log-pattern', title: 'panic: x', summary: '', faults: ['kill'] };
  const kind = kindOfFinding('log-patterns', crash);
  expect(kind.fingerprint).toBe(line);
  expect(isExcused(`${line} [after kill]`, kind)).toBe(false);
  expect(mayStandFor(`${line} [after kill]`, kind)).toBe(true);
});

test.for<[string, boolean]>([
  [loss, true],
  ['warning set-full lost-element', true],
  ['invalid set lost-element [after power-loss]', true],
  [`${loss} [after kill]`, false],
  [`${loss} [with two writers]`, false],
  ['invalid set-full lost', false],
  ['unknown set-full lost-element', false],
])('the gate offers to replace %s with a loss after a power loss: %s', ([line, expected]) => {
  expect(mayStandFor(line, lossWith({ faults: ['power-loss'] }))).toBe(expected);
});

test('an exit that logged no error is told apart by its fault', () => {
  const lineOf = (title: string): string =>
    kindOfFinding('exits', { type: 'unexpected-exit', title, summary: '', faults: ['kill'] })
      .fingerprint;
  expect(lineOf('SIGSEGV: cause unknown')).toMatch(/\[after kill\]$/);
  expect(lineOf('exit code 1: no entry _')).toMatch(/no entry _$/);
});
