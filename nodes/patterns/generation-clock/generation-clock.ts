/**
 * Generation Clock: every leader has a higher number than the one before, so that messages of a
 * deposed leader are recognised and refused.
 *
 * Every message and every log entry has its leader's generation. A node's generation never goes
 * back, so it is on disk before it is used, together with the node's vote. Keeping them in memory
 * is wrong:
 *   n3 votes for A in generation 5, crashes, restarts and does not remember;
 *   n3 votes for B in generation 5: A and B both lead it, and each commits its own entries.
 * A message may wait before it takes effect, so it is compared again when its turn comes. The check
 * at its arrival alone is wrong:
 *   n3 is in generation 4 when messages of generations 6 and 5 arrive, and both are newer;
 *   it enters 6, then acts on the second check, and is back in 5 with a leader that was deposed.
 * Calls that change the clock must not overlap; the update queue ensures that.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Writable } from '../../../src/core/data/writable.ts';
import type { Env } from '../../sdk/env.ts';
import { DiskDamaged } from '../../sdk/small-file.ts';
import { readBallot, writeBallot, type VoteRecord } from './ballot-file.ts';
import type { Generation } from './generation.ts';

/** How the generation of a message compares with this node's own. */
export type Age = 'older' | 'current' | 'newer';

export interface GenerationClock {
  readonly current: Generation;
  /** The candidate that this node voted for in the current generation. */
  readonly votedFor: NodeId | undefined;
  /**
   * Returns a function that compares this generation with the node's own at the time of its call.
   * Messages of an older generation are refused; a newer generation is entered first.
   */
  ageOf(generation: Generation): () => Age;
  /** Enters a newer generation; resolves when that is durable. */
  enter(generation: Generation): Promise<void>;
  /** Votes in the current generation; resolves when that is durable. */
  vote(candidate: NodeId): Promise<void>;
  /** Enters a newer generation and votes in it, with one write. */
  enterAndVote(generation: Generation, candidate: NodeId): Promise<void>;
}

export type OpenGenerationClock = typeof openGenerationClock;

/**
 * `newestInLog` is the generation of the last log entry. It was entered before the entry was
 * written, so a ballot that is older has been lost or replaced: that throws `DiskDamaged`.
 */
export async function openGenerationClock(
  env: Pick<Env, 'files' | 'trace'>,
  newestInLog: Generation,
): Promise<GenerationClock> {
  const stored = await readBallot(env.files);
  if (stored.generation < newestInLog)
    throw new DiskDamaged(
      `the file of the generation is lost or old: it says ${stored.generation}, and the log has entries of generation ${newestInLog}`,
    );
  return generationClock(env, stored, (ballot) => writeBallot(env.files, ballot));
}

/** Starts from `initial`, and writes every change with `persist` before using it. */
export function generationClock(
  env: Pick<Env, 'trace'>,
  initial: VoteRecord,
  persist: (ballot: VoteRecord) => Promise<void>,
  check: CheckGeneration = checkWhenUsed,
): GenerationClock {
  const change = async (next: VoteRecord): Promise<void> => {
    await persist(next);
    const entered = next.generation !== clock.current;
    const { generation, votedFor } = next;
    clock.current = generation;
    clock.votedFor = votedFor;
    if (entered) env.trace('generation-entered', { generation });
    if (votedFor !== undefined) env.trace('vote-granted', { generation, to: votedFor });
  };
  env.trace('generation-entered', { generation: initial.generation });
  const clock: Writable<GenerationClock> = {
    current: initial.generation,
    votedFor: initial.votedFor,
    ageOf: (generation) => check(generation, () => clock.current),
    enter: (generation) => change({ generation, votedFor: undefined }),
    vote: (candidate) => change({ generation: clock.current, votedFor: candidate }),
    enterAndVote: (generation, candidate) => change({ generation, votedFor: candidate }),
  };
  return clock;
}

/**
 * Compares the generation `seen` with that of a node, which may change before the result is used.
 */
export type CheckGeneration = (seen: Generation, own: () => Generation) => () => Age;

const checkWhenUsed: CheckGeneration = (seen, own) => () => ageOf(seen, own());

/** The age of the generation `seen` for a node that is in `own`. */
export function ageOf(seen: Generation, own: Generation): Age {
  if (seen === own) return 'current';
  return seen < own ? 'older' : 'newer';
}
