/** The evidence about stamps and abandoned jobs. */
import { expect, test } from 'vitest';
import { seen, updated } from '../../../checkers/explore/trials.fixture.ts';
import { mayFindRows, stampsIn } from './harmlessness.ts';

const nowMs = Date.parse('2026-12-31T12:00:00Z');

test.each([
  ['2026-12-31T11:59:58.123456+00:00', true],
  ['2026-12-31 13:59:58+02', true],
  ['2026-12-31 17:29:58', true],
  [nowMs - 500, true],
  [nowMs / 1000, true],
  ['2026-12-31T13:00:00Z', false],
  ['2026-12-31 12:10:00', false],
  ['2027-01-30 12:00:00', false],
  ['paid', false],
])('%j is a stamp: %s', (value, isStamp) => {
  const run = seen([200], [updated('at', null, value)]);
  expect(stampsIn([run], nowMs)).toEqual(isStamp ? ['users.at'] : []);
});

test.each([
  ["state = 'waiting'", [], false],
  ["state IN ('waiting', 'retry') AND run_at < now()", [], false],
  ['state = $1', ['waiting'], false],
  ['state = $1', ['running'], true],
  ["state <> 'done'", [], true],
  ["state = 'waiting' OR locked_until < now()", [], true],
  ['locked_at IS NULL', [], false],
  ['done_at IS NULL', [], true],
  ['locked_until < now() ORDER BY state', [], true],
])('a poll for %s %j may find a running job: %s', (condition, parameters, mayFind) => {
  const poll = {
    protocol: 'postgresql',
    text: `SELECT id FROM jobs WHERE ${condition}`,
    parameters,
  } as const;
  expect(
    mayFindRows(poll, [
      { table: 'jobs', after: { id: 1, state: 'running', locked_at: nowMs, done_at: null } },
    ]),
  ).toBe(mayFind);
});
