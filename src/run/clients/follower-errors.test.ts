import { expect, test } from 'vitest';
import { isMisdirected } from '../../../checkers/availability/error-classes.ts';
import { classifyWithFollowers } from './follower-errors.ts';

test.each([
  ['node is not the leader', true],
  ['NotLeaderException', true],
  ['NOT_LEADER', true],
  ['leadership lost while committing log', false],
  ['HTTP 500', false],
])('a write that threw "%s" may have happened, and met a follower: %s', (message, isFollower) => {
  const completion = classifyWithFollowers(new Error(message));
  expect([completion.type, isMisdirected(completion)]).toEqual(['info', isFollower]);
});
