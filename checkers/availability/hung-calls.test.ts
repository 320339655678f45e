import { expect, test } from 'vitest';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import type { Event } from './events.fixture.ts';
import { hungCallNotes } from './hung-calls.ts';

/** A sync of n1 hangs for four seconds. Reads always succeed. */
function notesOf(writesWorkFrom: number, nodes = ['n1', 'n2', 'n3']): string[] {
  const value = { evidence: { call: 'the sync of log', reachedBy: ['n1'] } };
  const fault = (second: number, f: string): Event[] =>
    (['invoke', 'ok'] as const).map((type) => ({
      second,
      process: 'nemesis:hung-call',
      type,
      f,
      value,
    }));
  const results = Array.from({ length: 8 }, (_, i) => i / 2).flatMap((second): Event[] => [
    { second, process: 0, type: 'ok', f: 'read', value: 1 },
    { second, process: 1, type: second < writesWorkFrom ? 'info' : 'ok', f: 'write', value: 1 },
  ]);
  const entries = [...fault(0, 'start'), ...results, ...fault(4, 'stop')].map(
    ({ second, ...entry }, index): Entry => Object.assign(entry, { index, timeNs: second * 1e9 }),
  );
  return hungCallNotes(marksIn({ entries }), { entries }, nodes).map(({ summary }) => summary);
}

test('reports how long no write succeeded, and whether only the release ended that', () => {
  expect([...notesOf(2), ...notesOf(Infinity)]).toEqual([
    'no write succeeded for 2.0 s while the sync of log hung on n1 for 4.0 s',
    'no write succeeded for 4.0 s while the sync of log hung on n1, until dsp released the call',
  ]);
});

test('reports nothing if writes go on, or if the only node hangs', () => {
  expect([...notesOf(0), ...notesOf(Infinity, ['n1'])]).toEqual([]);
});
