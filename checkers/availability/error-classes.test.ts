import { expect, test } from 'vitest';
import { fromFollower, isResponse } from './error-classes.ts';

test.each(['other value', 'HTTP 409', `unexpected: not the leader${fromFollower}`])(
  'the failure "%s" is a response',
  (error) => expect(isResponse({ type: 'fail', error })).toBe(true),
);

test.each([
  'not-connected',
  'connect ECONNREFUSED 127.0.0.1:80',
  'read-unanswered: Connection is closed.',
  'unexpected: Connection is closed.',
])('the failure "%s" is no sign of life', (error) =>
  expect(isResponse({ type: 'fail', error })).toBe(false),
);
