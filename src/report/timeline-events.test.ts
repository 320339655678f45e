import { expect, test } from 'vitest';
import { inStatus, seenAt, startedAt } from '../../test/support/seen-events.ts';
import type { Entry } from '../core/history/entry.ts';
import { type Seen, type Traced, traceOf } from '../core/model/trace.ts';
import { markTime } from './page/format.ts';
import { timelineEvents } from './timeline-events.ts';

const elected = (seconds: number, generation: number, seen?: Partial<Seen>) =>
  seenAt(seconds, 'n1', 'leader-elected', { generation }, seen);
const resigned = (seconds: number, generation: number, seen?: Partial<Seen>) =>
  seenAt(seconds, 'n1', 'leader-stepped-down', { generation, reason: `at ${seconds}` }, seen);
const shown = (events: readonly Traced[], entries: readonly Entry[] = []) =>
  timelineEvents(traceOf(events), entries, 0, 9e6);
const periods = (events: readonly Traced[], entries?: readonly Entry[]): string =>
  shown(events, entries)
    .leaders.map(({ node, startUs, endUs }) => `${node} ${startUs / 1e6}-${endUs / 1e6}`)
    .join(', ');

test.each([
  ['an election in two sources', [elected(1, 4, inStatus), elected(2, 4)], [1]],
  ['an election that a status repeats', [elected(1, 4, inStatus), elected(2, 4, inStatus)], [1]],
  [
    'a resignation under two generations',
    [elected(1, 4), elected(2, 4, inStatus), resigned(3, 5), resigned(4, 4, inStatus)],
    [1, 3],
  ],
  ['two generations', [elected(1, 4, inStatus), elected(2, 5)], [1, 2]],
  ['two starts', [elected(1, 4, inStatus), elected(2, 4, { start: 2 })], [1, 2]],
  ['two shards', [elected(1, 4, { group: '/a' }), elected(2, 4, { group: '/b' })], [1, 2]],
  ['a second term in one generation', [elected(1, 0), resigned(2, 0), elected(3, 0)], [1, 2, 3]],
])('each event is marked once: %s', (_, events, seconds) => {
  expect(shown(events).marks.map(({ timeUs }) => timeUs / 1e6)).toEqual(seconds);
});

const successor = seenAt(3, 'n2', 'leader-elected', { generation: 5 });

test.each([
  ['steps down', [resigned(3, 4)], 'n1 1-3'],
  [
    'enters a later generation',
    [seenAt(3, 'n1', 'generation-entered', { generation: 5 })],
    'n1 1-3',
  ],
  ['restarts', [startedAt(3, 'n1', 2)], 'n1 1-3'],
  ['logs an earlier term late', [elected(2, 2), resigned(3, 2)], 'n1 1-9, n1 1-1'],
  ['steps down in another shard', [resigned(3, 4, { group: '/b' })], 'n1 1-9'],
  ['notices its successor late', [successor, resigned(6, 4)], 'n1 1-6, n2 3-9'],
  ['reports nothing but elections', [successor], 'n1 1-3, n2 3-9'],
])('the period of an observed leader that %s', (_, events, expected) => {
  expect(periods([elected(1, 4, inStatus), ...events])).toBe(expected);
});

test('a line that is read after a kill does not make the dead node a leader', () => {
  const value = { evidence: { after: { n1: 'dead' } } };
  const kill: Entry = {
    index: 0,
    timeNs: 2e9,
    process: 'nemesis:kill',
    type: 'ok',
    f: 'start',
    value,
  };
  expect(periods([elected(3, 4)], [kill])).toBe('n1 2-2');
});

test('a mark has its source, and its time is an upper bound', () => {
  const [mark] = shown([elected(1.231, 4, { line: 12, group: 'db/7' })]).marks;
  expect(mark).toMatchObject({
    description: 'generation 4, shard "7"',
    seen: { source: 'stderr line 12' },
  });
  expect(markTime(mark!)).toBe('by 1.24 s');
});
