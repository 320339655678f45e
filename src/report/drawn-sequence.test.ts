import { expect, test } from 'vitest';
import type { SequenceStep } from '../core/findings/sequence.ts';
import { drawnSequence } from './drawn-sequence.ts';

const action = 'deposit 17';
const sequence: SequenceStep[] = [
  { timeNs: 1000e6, kind: 'request', from: 'client 3', to: 'api-1', text: 'POST /', action },
  { timeNs: 1005e6, kind: 'lost', from: 'db', to: 'api-1', text: 'reply to COMMIT lost' },
  { timeNs: 1012e6, kind: 'reply', from: 'api-1', to: 'client 3', text: '201', action },
];

const drawnWith = (...lines: readonly (readonly [ms: number, node: string, text: string])[]) =>
  drawnSequence({ type: 'any', kind: 'safety', summary: '', entries: [], sequence }, () =>
    lines.map(([ms, node, text]) => ({ timeUs: ms * 1000, node, text })),
  )!;

test('lanes are in the order in which a request passes them', () => {
  expect(drawnWith().lanes).toEqual(['client 3', 'api-1', 'db']);
});

test('log lines are from its time and nodes, and have its id or an error word', () => {
  const { logs } = drawnWith(
    [900, 'api-1', 'error: too early'],
    [1001, 'api-1', '12:17:03 served 170 from 10.0.0.17'],
    [1006, 'api-2', 'error: another instance'],
    [1007, 'api-1', '{"level":40,"time":1798257737838,"pid":17,"msg":"retrying"}'],
    [1008, 'api-1', '{"level":40,"time":1798257737839,"pid":17,"msg":"retrying"}'],
    [1020, 'worker', 'job refund-16 failed'],
    [1030, 'worker', 'job refund-17 failed'],
    [2000, 'db', 'error: too late'],
  );
  expect(logs.map(({ text }) => text)).toEqual(['{… "msg":"retrying"}', 'job refund-17 failed']);
});

test('without such lines, any of its nodes at that time are shown', () => {
  const { logs } = drawnWith([1001, 'api-1', 'served'], [1002, 'api-2', 'served']);
  expect(logs.map(({ node }) => node)).toEqual(['api-1']);
});
