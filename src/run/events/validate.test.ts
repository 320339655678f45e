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
