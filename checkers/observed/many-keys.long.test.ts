/** Rules over more keys than a judge keeps as objects, and over more than it keeps at all. */
import { describe, expect, test } from 'vitest';
import { keysMax, openKeysMax } from '../../src/core/event-rules/kept-events.ts';
import { type EventRule, plannedRule } from '../../src/core/model/event-rules.ts';
import type { Trace, Traced } from '../../src/core/model/trace.ts';
import { resultOfInvariant } from '../invariants.ts';
import { userRuleInvariant } from './user-rule.ts';

type Line = readonly [event: string, key: number, value?: number];

function traced([event, key, value = 7]: Line, number: number): Traced {
  const position = { source: 'log', stream: 'stdout', start: 1, sinceNs: 0, afterNs: number };
  const seen = { ...position, line: number + 1, text: `${event} ${key} ${value}`, isCustom: true };
  const fields = { key: String(key), value: String(value) };
  return { node: 'n1', number, timeNs: number, event, ...fields, seen } as unknown as Traced;
}

/** `event` is logged for `count` keys, and then come the last lines. */
function judged(rule: EventRule, event: string, count: number, ...last: Line[]) {
  function* events(): Generator<Traced> {
    for (let key = 0; key < count; key++) yield traced([event, key], key);
    yield* last.map((line, i) => traced(line, count + i));
  }
  const outcome = userRuleInvariant(plannedRule('mine', rule), []).check({ of: events } as Trace);
  return resultOfInvariant('mine', outcome, 'rules');
}

const decreases = { neverDecreases: 'value', in: 'ended', by: 'key' };
const changes = { neverChanges: 'value', in: 'ended', by: 'key' };
const completes = { every: 'began', gets: 'ended', by: 'key' };

describe.each([decreases, changes])('%j', (rule) => {
  test('compares a key that was packed long ago, and quotes its whole event', () => {
    expect(judged(rule, 'ended', 50_000, ['ended', 3]).verdict.verdict).toBe('valid');
    expect(judged(rule, 'ended', 50_000, ['ended', 3, 6]).findings[0]!.details).toEqual({
      events: [traced(['ended', 3], 3), traced(['ended', 3, 6], 50_000)],
    });
  });
});

test('past the limit, the keys that are kept can still be violated', { timeout: 300_000 }, () => {
  const { verdict } = judged(changes, 'ended', keysMax + 1, ['ended', 3, 6]);
  expect(verdict.verdict).toBe('invalid');
});

test.each([
  ['2,000,000 keys', decreases, 'ended', keysMax],
  ['2,000,000 keys', changes, 'ended', keysMax],
  ['2,000,000 keys', completes, 'ended', keysMax],
  ['200,000 keys that have begun', completes, 'began', openKeysMax],
  ['200,000 locks', { oneAtATime: 'began', until: 'ended', by: 'key' }, 'began', openKeysMax],
])('a rule is unknown past %s: %j', { timeout: 300_000 }, (limit, rule, event, count) => {
  expect(judged(rule, event, count + 1, ['ended', 3])).toMatchObject({
    verdict: { verdict: 'unknown', reason: 'undecided' },
    summary: expect.stringContaining(`at most ${limit}`),
  });
});
