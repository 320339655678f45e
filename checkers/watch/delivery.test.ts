import { expect, test } from 'vitest';
import { nsPerSecond } from '../../src/core/time.ts';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { watchDelivery } from './delivery.ts';

const phase = (f: string, value: unknown = null): RecordedEntry => ({
  process: 'phase',
  type: 'info',
  f,
  value,
  timeNs: 0,
});
const atEnd = [phase('recover', { boundSeconds: 5 }), phase('final-reads')];

type Asked = Pick<RecordedEntry, 'process' | 'f' | 'key' | 'value'>;
const performed = (asked: Asked, atSeconds: number, answer: unknown): RecordedEntry[] => {
  const timeNs = atSeconds * nsPerSecond;
  return [
    { ...asked, timeNs, type: 'invoke' },
    { ...asked, timeNs, type: 'ok', value: answer },
  ];
};
const written = performed({ process: 1, f: 'write', key: 'k', value: 10 }, 1, 7);
const watched = (atSeconds: number, from: number, events: readonly unknown[] = []) =>
  performed({ process: 2, f: 'watch', value: { from } }, atSeconds, events);

const verdict = async (...entries: readonly RecordedEntry[]) =>
  describeVerdict((await checkHistory(watchDelivery, entries)).verdict);

test('a watch without an event that was written longer ago than the bound is named', async () => {
  const result = await checkHistory(watchDelivery, [...atEnd, ...written, ...watched(7, 7)]);
  expect(result).toMatchObject({
    verdict: { verdict: 'invalid', kind: 'liveness' },
    findings: [{ type: 'late-event', entries: [4, 3] }],
  });
});

test('an event may take until the bound, and is not due to a watch that is past it', async () => {
  const soon = [...watched(5, 7), ...watched(5.5, 7, [[7, 'k', 10]])];
  expect(await verdict(...atEnd, ...written, ...soon, ...watched(9, 8))).toBe('valid');
});

test('nothing is due while faults may last', async () => {
  expect(await verdict(...written, ...watched(70, 7))).toBe('unknown (vacuous)');
  expect(await verdict(...written, ...watched(70, 7), ...atEnd, ...watched(71, 8))).toBe('valid');
});

test('a watch that repeatedly receives events of other revisions has not received its own', async () => {
  const answers = (compacted: number) =>
    performed({ process: 2, f: 'watch', value: { from: 7 } }, 7, { compacted });
  expect(await verdict(...atEnd, ...written, ...answers(3))).toBe('invalid (liveness)');
  expect(await verdict(...atEnd, ...written, ...answers(7))).toBe('valid');
});

const failed = (error: string, ...times: number[]): RecordedEntry[] =>
  times.flatMap((atSeconds) => {
    const [invoke] = performed({ process: 1, f: 'watch', value: { from: 7 } }, atSeconds, []);
    return [invoke!, { ...invoke!, type: 'fail', error }];
  });

test.each([
  ['beyond the bound', 'invalid (liveness)', failed('read-unanswered', 2, 4, 7)],
  ['within the bound', 'valid', failed('read-unanswered', 2, 3, 4)],
  ['at a follower', 'valid', failed('no-leader', 2, 4, 7)],
])('a watch that fails %s while another works is %s', async (_, expected, failures) => {
  expect(await verdict(...atEnd, ...written, ...watched(1, 8), ...failures)).toBe(expected);
});
