/**
 * Version Vector: distinguishes a write that replaces another from one that was concurrent with it.
 *
 * Every write gets a *dot*: the node that accepted it, and the number of writes of the key that
 * node had accepted by then. A *version vector* has a count for each node, and represents all dots
 * up to that count. A client receives the vector with each read, and returns it with its next
 * write. That write replaces all versions that the vector covers. Other versions were written
 * concurrently and are kept as siblings.
 *
 * Vectors alone are not enough. Two clients that have read nothing write to n1, one after the
 * other:
 *   client 1 writes x, and n1 counts {n1: 1}; client 2 writes y, and n1 counts {n1: 2}
 * As a version of its own, {n1: 2} would replace {n1: 1}, though client 2 had never seen x. If n1
 * keeps both under one vector {n1: 2}, a client that has read x alone can never replace it. The
 * dots (n1, 1) and (n1, 2) tell them apart. Source: Preguiça et al. 2012, "Dotted Version Vectors:
 * Logical Clocks for Optimistic Replication".
 */
import type { Value } from '../../../src/core/seams/system.ts';
import type { Env } from '../../sdk/env.ts';

/** The number of writes by node; 0 for a node that is absent. */
export type VersionVector = Readonly<Record<string, number>>;

/** One value, identified by its dot. */
export interface DottedVersion {
  readonly node: string;
  readonly count: number;
  readonly value: Value;
}

/** A replica's state of one key. */
export interface Siblings {
  /**
   * All writes that this state takes into account. A write that is included here but not in
   * `versions` was replaced.
   */
  readonly seen: VersionVector;
  /** The values that no write has replaced, ordered by their dots. */
  readonly versions: readonly DottedVersion[];
}

/** The context of a write: what it replaces. */
export interface VectorContext {
  /**
   * The node that accepts the write. The state that it changes must be the newest that this node
   * has.
   */
  readonly node: string;
  /** The vector that the client got with its read; absent for a blind write. */
  readonly seen?: VersionVector;
}

export type VersionVectors = typeof versionVectors;

export type MakeVersionVectors = (env: Pick<Env, 'wallNow'>) => VersionVectors;

/** The instance of one node. The correct rules need no clock. */
export const makeVersionVectors: MakeVersionVectors = () => versionVectors;

/** Dotted version vectors of one key. */
export const versionVectors = {
  /** The state of a key that was never written. */
  empty: { seen: {}, versions: [] } as Siblings,

  /** A version stays if both have it, or if one has it and the other has not seen it. */
  merge: (one: Siblings, other: Siblings): Siblings => ({
    seen: newestOf(one.seen, other.seen),
    versions: [
      ...one.versions.filter((version) => isKept(version, other)),
      ...other.versions.filter((version) => !hasSeen(one.seen, version)),
    ].toSorted(byDot),
  }),

  /** Whether merging `other` into `one` would change nothing. */
  covers: (one: Siblings, other: Siblings): boolean =>
    Object.entries(other.seen).every(([node, count]) => count <= (one.seen[node] ?? 0)) &&
    one.versions.every((version) => isKept(version, other)),

  /**
   * Replaces the versions that the client had read by a new one with the node's next dot. A null
   * value deletes: it adds no version, and `seen` still covers the removed ones.
   */
  write: (state: Siblings, value: Value, { node, seen = {} }: VectorContext): Siblings => {
    const others = state.versions.filter((version) => !hasSeen(seen, version));
    const known = newestOf(state.seen, seen);
    if (value === null) return { seen: known, versions: others };
    const count = (known[node] ?? 0) + 1;
    return {
      seen: newestOf(known, { [node]: count }),
      versions: [...others, { node, count, value }].toSorted(byDot),
    };
  },

  /** All values, with the vector that a client needs to replace them. */
  answer: ({ seen, versions }: Siblings) => ({
    values: versions.map(({ value }) => value),
    context: seen,
  }),
};

const hasSeen = (seen: VersionVector, { node, count }: DottedVersion): boolean =>
  count <= (seen[node] ?? 0);

/** Whether a version survives a merge with this state, which has not seen it or still has it. */
const isKept = (version: DottedVersion, { seen, versions }: Siblings): boolean =>
  !hasSeen(seen, version) || versions.some((each) => byDot(each, version) === 0);

/** The higher count for each node. Nodes are sorted, so that equal vectors have equal JSON. */
function newestOf(one: VersionVector, other: VersionVector): VersionVector {
  const nodes = [...new Set([...Object.keys(one), ...Object.keys(other)])].toSorted();
  return Object.fromEntries(
    nodes.map((node) => [node, Math.max(one[node] ?? 0, other[node] ?? 0)]),
  );
}

const byDot = (a: DottedVersion, b: DottedVersion): number =>
  a.node === b.node ? a.count - b.count : a.node < b.node ? -1 : 1;
