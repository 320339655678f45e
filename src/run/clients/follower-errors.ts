/**
 * Marks the plain errors with which a client passes on a follower's refusal. The message does not
 * change the outcome, and excuses a node only if the healthy cluster behaved alike.
 */
import { fromFollower, isUnclassifiedError } from '../../../checkers/availability/error-classes.ts';
import { classify } from '../../core/model/error-registry.ts';
import type { Completion } from '../../core/seams/client.ts';

/** `node is not the leader`, `NotLeaderException`, `ErrWrongLeader`, `ForwardToLeader`. */
const notLeader =
  /(not|wrong|(forward|redirect)[ _-]?to)[ _-]?(the |a )?(current |raft )?(leader|primary|master)|\bfollower\b/i;

export function classifyWithFollowers(thrown: unknown): Completion {
  const completion = classify(thrown);
  if (completion.type === 'ok' || !isUnclassifiedError(completion)) return completion;
  const { error } = completion;
  return notLeader.test(error) ? { ...completion, error: error + fromFollower } : completion;
}
