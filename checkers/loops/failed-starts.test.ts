import { expect, test } from 'vitest';
import { nemesis, phase, times } from '../availability/history.fixture.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { nodeExited, nodeRecovered, startFailed } from '../exit-marks.ts';
import { loopsFrom } from './checker.ts';

const exit = { node: 'api', how: 'exit code 1', error: 'SyntaxError: bad line 7' };
const failedStart = phase(startFailed, exit);
const ready = phase(nodeRecovered, { node: 'api' });

const check = (afterHealing: readonly RecordedEntry[], recoveredThreads = 0, options = {}) =>
  checkHistory(loopsFrom(options), [
    ...nemesis('start', 'ok'),
    ...times(3, phase(startFailed, { ...exit, error: 'the database is down' })),
    ...nemesis('stop', 'ok'),
    ...phase('recover', { threads: 1 }),
    ...afterHealing,
    ...phase('settle', { recoveredThreads }),
  ]);

test('a node that cannot start after healing is named with its last error', async () => {
  expect(await check(times(2, failedStart))).toMatchObject({
    verdict: { verdict: 'invalid', kind: 'liveness' },
    findings: [{ type: 'crash-loop', title: 'exit code 1: SyntaxError: bad line _' }],
  });
});

test('a loop that clients do not notice is in doubt until it has outlasted the bound', async () => {
  expect(await check(times(2, failedStart), 1)).toMatchObject({
    verdict: { verdict: 'unknown' },
    findings: [{ type: 'crash-loop', undecided: true }],
  });
  expect(await check(times(2, failedStart), 1, { boundSeconds: 1e-9 })).toMatchObject({
    verdict: { verdict: 'invalid', kind: 'liveness' },
  });
});

test('failed starts during a fault, or before a successful one, are no loop', async () => {
  expect((await check(failedStart)).findings).toEqual([]);
  expect((await check([...times(5, failedStart), ...ready])).findings).toEqual([]);
});

test('crashes after each successful start are a loop only if clients do not recover', async () => {
  const crashes = times(3, [...phase(nodeExited, { ...exit, outcome: 'restarted' }), ...ready]);
  expect((await check(crashes)).findings[0]).toMatchObject({
    type: 'crash-loop',
    kind: 'liveness',
  });
  expect((await check(crashes, 1)).findings).toEqual([]);
});
