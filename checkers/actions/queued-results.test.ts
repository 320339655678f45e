import { expect, test } from 'vitest';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { phaseProcess } from '../../src/core/history/entry.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { once } from './once.ts';

const mark = (f: string, value: object): RecordedEntry => ({
  process: phaseProcess,
  type: 'info',
  f,
  value,
});

const order = (id: number): RecordedEntry[] =>
  (['invoke', 'ok'] as const).map((type) => ({ process: 0, type, f: 'order', key: 1, value: id }));

const step = (id: string, action: number, result: object): RecordedEntry[] => [
  mark('sweep-step', { id, fault: id, target: '' }),
  ...order(action),
  mark('once', { action: 'order', ...result }),
  mark('sweep-step-ended', { id, recoverySeconds: 0, isInspected: true }),
];

/** The job of order 12 is interrupted in the step `kill`. */
const sweepEndingWith = (last: object): RecordedEntry[] => [
  ...step('calm', 11, { ids: [11] }),
  ...step('kill', 12, { ids: [11], unfinished: 'queued' }),
  ...step('pause', 13, { ids: [11, 13], unfinished: 'queued' }),
  mark('once', { action: 'order', ...last }),
];

test.each([
  ['a job that runs at last', { ids: [11, 12, 13] }, 'valid'],
  ['data that expires in the jump', { ids: [12], isAfterJump: true }, 'valid'],
  ['a job that runs twice', { ids: [11, 12, 12, 13] }, 'invalid (safety)'],
  ['a job that dsp cannot hurry', { ids: [11, 13], unfinished: 'queued' }, 'unknown (undecided)'],
])('judges %s', async (_title, last, verdict) => {
  const result = await checkHistory(once, sweepEndingWith(last));
  expect(describeVerdict(result.verdict)).toBe(verdict);
});

test('says that a job is still queued', async () => {
  const result = await checkHistory(once, sweepEndingWith({ ids: [11, 13], unfinished: 'queued' }));
  expect(result.summary).toContain('still queued');
});

test('a job that never runs is lost in the step that interrupted it', async () => {
  const result = await checkHistory(once, sweepEndingWith({ ids: [11, 13], isAfterJump: true }));
  expect(result.findings).toMatchObject([{ type: 'acknowledged-but-lost', step: 'kill' }]);
});
