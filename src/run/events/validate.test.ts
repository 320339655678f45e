import { expect, test } from 'vitest';
import { maelstrom } from '../../config/maelstrom/system.ts';
import type { EventSources } from '../../core/model/system-events.ts';
import { validateEventSources } from './validate.ts';

const validating = (sources: EventSources) => () =>
  validateEventSources({ ...maelstrom, patterns: ['leader-and-followers'], ...sources }, undefined);

test.each<[string, EventSources]>([
  ['did you mean generation-clock?', { patterns: ['generation-clok'] }],
  ['did you mean etcd-raft?', { logs: 'etcd' }],
  ['did you mean leader-elected?', { events: { elected: { log: /(?<generation>\d+)/ } } }],
  ['did you mean leader-elected?', { events: { 'leader-elcted': { json: { msg: 'won' } } } }],
  ['did you mean generation?', { events: { 'leader-elected': { log: /(?<generaton>\d+)/ } } }],
  [
    'did you mean term?',
    {
      events: {
        'leader-elected': { log: /(?<term>\d+)/, fields: { generation: { from: 'trem' } } },
      },
    },
  ],
  ['add a group (?<to>', { events: { 'vote-granted': { log: /(?<generation>\d+)/ } } }],
  ['(?<id>', { memberId: /I am (\d+)/ }],
])('refuses with the hint %s', (hint, sources) => {
  expect(validating(sources)).toThrowError(
    expect.objectContaining({ code: 'usage', hint: expect.stringContaining(hint) }),
  );
});

test.each<[string, EventSources]>([
  ["a pattern's event without groups", { events: { 'leader-elected': { log: /leads/ } } }],
  ['a free name with a group', { events: { compaction: { log: /at (?<size>\d+)/ } } }],
  [
    'any group without patterns',
    { patterns: [], events: { 'leader-elected': { log: /(?<term>\d+)/ } } },
  ],
])('accepts %s as an event to reach', (_title, sources) => {
  expect(validating(sources)).not.toThrow();
});

const events = {
  promised: { log: /slot (?<slot>\d+): (?<ballot>\d+)/ },
  saved: { file: '*.snap' },
};
const ballots = { neverDecreases: 'ballot', in: 'promised', by: ['node', 'slot'] };

test.each<[string, object]>([
  ['the event promise is not declared', { ...ballots, in: 'promise' }],
  ['the event promised has no field balot', { ...ballots, neverDecreases: 'balot' }],
  ['the event promised has no field key', { ...ballots, by: 'key' }],
  ['the event leader-elected has no field ballot', { ...ballots, in: 'leader-elected', by: [] }],
  ['lacks `by`', { neverDecreases: 'ballot', in: 'promised' }],
  ['must have exactly one of', { ...ballots, neverChanges: 'ballot' }],
  ['gets does not go with neverDecreases', { ...ballots, gets: 'promised' }],
  ['could never fail', { ...ballots, by: 'ballot' }],
  ['a rule needs log lines', { every: 'saved', gets: 'promised', by: 'node' }],
  ['needs `acts` or `until`', { oneAtATime: 'promised' }],
  ['must name the lock', { oneAtATime: 'promised', by: 'node' }],
  [
    'as does not go with neverChanges',
    { neverChanges: 'ballot', in: 'promised', by: [], as: 'parts' },
  ],
  ['must name other events', { every: 'promised', gets: 'promised', by: 'slot' }],
])('refuses a rule: %s', (message, rule) => {
  const sources = { events, rules: { mine: rule } } as EventSources;
  expect(validating(sources)).toThrowError(message);
});

test("refuses a rule with a checker's name, and accepts a whole one", () => {
  expect(validating({ events, rules: { lock: ballots } })).toThrowError('another check');
  expect(validating({ events, rules: { ballots } })).not.toThrow();
});

test('refuses `logged` on an event that nothing holds a node to', () => {
  const declared = { promised: { ...events.promised, logged: 'at-reply' } } as const;
  const unruled = { events: { ready: { log: 'ready', logged: 'at-reply' } } } as const;
  expect(validating(unruled)).toThrowError('`logged` has no effect on the event ready');
  expect(validating({ events: declared, rules: { ballots } })).not.toThrow();
});
