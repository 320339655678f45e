import { expect, test } from 'vitest';
import type { Entry, History } from '../../src/core/history/entry.ts';
import { brokenRequestNotes } from './broken-requests.ts';

type Timed = readonly [ms: number, entry: object];

const shutdown = {
  atNs: 1100e6,
  listenedMs: 20,
  tookMs: 50,
  endedBy: 'itself',
  how: 'exit code 0',
};
const fault = (family: string, evidence: object): Timed[] => [
  [90, { process: `nemesis:${family}`, type: 'invoke', f: 'start' }],
  [200, { process: `nemesis:${family}`, type: 'ok', f: 'start', value: { evidence } }],
];

/** n1 gets its signal at 100 ms and listens until 120 ms. */
function summaryOf(fromMs: number, toMs: number, completion: object, more: Timed[] = []) {
  const timed: Timed[] = [
    ...fault('restart', { shutdowns: { n1: shutdown } }),
    ...more,
    [fromMs, { process: 0, type: 'invoke', f: 'add' }],
    [
      toMs,
      { process: 0, type: 'info', f: 'add', error: 'connection-lost', node: 'n1', ...completion },
    ],
  ];
  const entries = timed
    .toSorted(([a], [b]) => a - b)
    .map(([ms, entry], index) => Object.assign({ index, timeNs: ms * 1e6 }, entry) as Entry);
  const history = { header: { originNs: 1000e6 }, entries, torn: false } as unknown as History;
  const marks = entries.filter(({ process }) => process !== 0);
  return brokenRequestNotes(marks, history, ['n1', 'n2'])[0]!.summary;
}

test.each([
  ['in flight at the signal', 95, 150, {}],
  ['accepted after it', 110, 150, {}],
  ['a read', 95, 150, { type: 'fail', error: 'read-unanswered' }],
])('a request without a response is broken: %s', (_, fromMs, toMs, completion) => {
  expect(summaryOf(fromMs, toMs, completion)).toBe(
    '1 restart interrupted 1 request; shutdowns: 1 ended with exit code 0 within 50 ms',
  );
});

test.each([
  ['ended before the signal', 91, 99, {}],
  ['sent when the port was closed', 130, 131, {}],
  ['at another node', 95, 150, { node: 'n2' }],
  ['answered', 95, 150, { type: 'ok', error: undefined }],
  ['answered with 503', 95, 150, { error: 'HTTP 503' }],
  ['refused', 110, 111, { type: 'fail', error: 'not-connected' }],
])('a request is not broken: %s', (_, fromMs, toMs, completion) => {
  expect(summaryOf(fromMs, toMs, completion)).toMatch(/^1 restart interrupted no request;/);
});

test('another fault at the same time is mentioned', () => {
  expect(summaryOf(95, 150, {}, fault('partition', {}))).toContain(
    '(1 of them during another fault)',
  );
});
