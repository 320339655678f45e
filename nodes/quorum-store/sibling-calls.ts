/**
 * Reads and writes of siblings: concurrent values of one key, which version vectors keep apart
 * (`patterns/version-vector`). They stay available in a partition, because a node always has its
 * own replica and concurrent writes can be merged later. `read-quorum` and `write-quorum` set how
 * many replicas, this one included, a client waits for.
 *
 * A write changes this node's own replica first. Each version is identified by a "dot", a node and
 * its count of writes, which must be unique: so it is counted from the newest state of this node.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { QuorumOptions } from '../patterns/leaderless-quorum/leaderless-quorum.ts';
import type { Siblings } from '../patterns/version-vector/version-vector.ts';
import type { LocalReplica } from './replica.ts';

export type SiblingPhases = QuorumOptions<unknown> & {
  readonly own: Pick<LocalReplica, 'get' | 'change'>;
};

/**
 * The most siblings of one key. A write that has not read the key replaces none and adds one, so
 * without a limit the state could outgrow the single frame that it is sent in.
 */
const siblingsMax = 1000;

/**
 * Returns the merged state of the replicas that it asked, and repairs all that lack some of it.
 */
export async function readSiblings(
  { own, replicas, quorums, merging }: SiblingPhases,
  name: string,
): Promise<unknown> {
  const found = quorums.read > 1 ? await replicas.ask(name, quorums.read) : [];
  const rules = merging(name);
  const state = found.reduce((one, other) => rules.merge(one, other), own.get(name));
  // The client does not wait for the repair: the next read may still miss what this one returns.
  replicas.store(name, state, 1).catch(() => {});
  return state;
}

/** `change` computes the new state from this node's newest. */
export async function writeSibling(
  { own, replicas, quorums }: SiblingPhases,
  name: string,
  change: (state: unknown) => unknown,
): Promise<unknown> {
  const { promise, resolve } = Promise.withResolvers<unknown>();
  const isQueued = own.change(
    name,
    (before) => withinSiblingLimit(before, change(before)),
    resolve,
  );
  if (!isQueued) throw new SessionError('queue-full');
  const state = await promise;
  if (state === undefined) throw new SessionError('too-many-siblings');
  await replicas.store(name, state, quorums.write).catch((error: unknown) => {
    // The value is on this node's disk and will spread, so the write must not be reported as
    // refused.
    throw error instanceof SessionError ? new SessionError('timeout') : error;
  });
  return state;
}

/** Undefined if the new state has too many siblings, and more than the previous one. */
function withinSiblingLimit(before: unknown, after: unknown): unknown {
  const countBefore = (before as Siblings).versions.length;
  const countAfter = (after as Siblings).versions.length;
  return countAfter > Math.max(countBefore, siblingsMax) ? undefined : after;
}
