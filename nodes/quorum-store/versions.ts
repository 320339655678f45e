/**
 * How the store versions values. The quorum's phases use versions only through this interface.
 *
 * A replica has one state of each key. Two states of one key can always be merged, in any order and
 * any number of times, with the same result: late or duplicate messages are harmless.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Value } from '../../src/core/seams/system.ts';
import type { Merging } from '../patterns/leaderless-quorum/leaderless-quorum.ts';
import type { VersionVector, VersionVectors } from '../patterns/version-vector/version-vector.ts';

export interface VersionRules<State> extends Merging<State> {
  /** The state of a key that was never written. */
  readonly empty: State;
  /** The state after a client's write that replaces everything in `state`. */
  write(state: State, value: Value, context: WriteContext): State;
  /** The result of a read of this state. */
  answer(state: State): unknown;
}

export interface WriteContext {
  /** The node that serves the client's write. */
  readonly node: NodeId;
  /** The write's Lamport time: higher than that of all writes that led to the state. */
  readonly time: number;
  /** The siblings that the client had read; none if absent. */
  readonly seen?: VersionVector;
}

/** A register's last write, by Lamport time and, where that is the same, by node. */
export interface Stamped {
  readonly time: number;
  readonly node: string;
  readonly value: Value;
}

const isOlder = (one: Stamped, other: Stamped): boolean =>
  one.time < other.time || (one.time === other.time && one.node < other.node);

/** Keeps the last write of each key. Of two concurrent writes, one is lost silently. */
export const lastWrites: VersionRules<Stamped> = {
  empty: { time: 0, node: '', value: null },
  merge: (one, other) => (isOlder(one, other) ? other : one),
  covers: (one, other) => !isOlder(one, other),
  write: (_, value, { node, time }) => ({ time, node, value }),
  answer: ({ value, time }) => ({ value, time }),
};

/** Elements of a set that only grows: no time is needed to merge them. */
export const growingSets: VersionRules<readonly Value[]> = {
  empty: [],
  merge: (one, other) => [...new Set([...one, ...other])],
  covers: (one, other) => new Set(other).isSubsetOf(new Set(one)),
  write: (state, element) => [...new Set([...state, element])],
  answer: (state) => state,
};

/** The kind of object that a key refers to. A register, a set and siblings may share a key. */
export type ObjectKind = 'register' | 'set' | 'siblings';

/** The name of this object on all replicas. */
export const replicaObjectName = (kind: ObjectKind, key: string): string => `${kind}/${key}`;

/** The versions of the object with this name. */
export type VersionsOf = (name: string) => VersionRules<unknown>;

/** Selects the versioning by the kind in an object's name. `siblings` may be a planted bug. */
export function versionsWith(siblings: VersionVectors): VersionsOf {
  const versions = { register: lastWrites, set: growingSets, siblings };
  return (name) => versions[name.slice(0, name.indexOf('/')) as ObjectKind];
}
