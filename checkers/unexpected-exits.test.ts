import { expect, test } from 'vitest';
import type { RecordedEntry } from './check-history.ts';
import { inputOf } from './input.fixture.ts';
import { defaultBudget } from '../src/core/seams/checker.ts';
import { nodeExited } from './exit-marks.ts';
import { unexpectedExits } from './unexpected-exits.ts';

const check = (entry: RecordedEntry) => unexpectedExits.check(inputOf([entry]), defaultBudget);

const mark: RecordedEntry = {
  process: 'phase',
  type: 'info',
  f: nodeExited,
  value: { node: 'n3', how: 'exit code 1' },
};

test('a node that exited unexpectedly is found, and named', () => {
  expect(check(mark)).toMatchObject({
    verdict: { verdict: 'invalid', kind: 'liveness' },
    findings: [{ summary: 'node n3 exited unexpectedly: exit code 1', entries: [0] }],
  });
});

test('a mark that says no more counts all the same', () => {
  expect(check({ ...mark, value: null })).toMatchObject({
    findings: [{ summary: 'node without a name exited unexpectedly: unknown how' }],
  });
});

test('a node that a nemesis killed is not', () => {
  const killed: RecordedEntry = { ...mark, process: 'nemesis:kill', type: 'ok', f: 'start' };
  expect(check(killed)).toMatchObject({ verdict: { verdict: 'valid' }, findings: [] });
});
