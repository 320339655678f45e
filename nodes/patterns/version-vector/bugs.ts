/** Wrong on purpose: versions that lose concurrent writes, or keep replaced values. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { versionVectors, type MakeVersionVectors, type Siblings } from './version-vector.ts';

const { empty, merge, covers, write } = versionVectors;

/** How long nodes that forget deletions keep them. */
const graceMs = 100;

/** A deletion with the time when it was made. */
type Dated = Siblings & { readonly deletedMs?: number };

export const versionVectorBugs = {
  'last-write-wins': {
    mistake: 'keeps only one of several concurrent values, the one with the highest count',
    shows: { under: ['partition'], as: ['lost-value'] },
    part: () => ({
      ...versionVectors,
      merge: (one, other) => lastOf(merge(one, other)),
      write: (state, value, context) => lastOf(write(state, value, context)),
    }),
  },
  'merge-by-arrival': {
    mistake: 'replaces its own state by a concurrent one instead of merging them',
    shows: { under: ['partition'], as: ['lost-value', 'not-converged'] },
    part: () => ({ ...versionVectors, merge: (one, other) => (covers(one, other) ? one : other) }),
  },
  // Riak before 2.0 kept all siblings of a key under one vector. A client that had not read the
  // newest of them could replace none, so they grew in number until nodes ran out of memory
  // (https://docs.riak.com/riak/kv/2.2.3/learn/concepts/causal-context/#sibling-explosion).
  'no-dots': {
    mistake: 'keeps one vector for all siblings, so that a write replaces all or none',
    shows: { under: ['partition', 'kill'], as: ['replaced-value'] },
    part: () => ({
      ...versionVectors,
      write(state, value, context) {
        const { seen = {} } = context;
        const hasReadAll = covers({ seen, versions: [] }, { seen: state.seen, versions: [] });
        return write(state, value, hasReadAll ? context : { ...context, seen: {} });
      },
    }),
  },
  // Cassandra forgets deletions after gc_grace_seconds. A replica that was away for longer brings
  // back what was deleted
  // (https://cassandra.apache.org/doc/latest/cassandra/managing/operating/compaction/tombstones.html).
  'tombstone-gone-before-repair': {
    mistake: `forgets a deletion after ${graceMs} ms, even if some replicas have not received it`,
    shows: { under: ['partition'], as: ['replaced-value'] },
    part({ wallNow }) {
      /** The state, or that of a key never written if it is a deletion older than `graceMs`. */
      const kept = (state: Dated): Siblings =>
        state.versions.length === 0 && wallNow() - (state.deletedMs ?? Infinity) > graceMs
          ? empty
          : state;
      return {
        ...versionVectors,
        merge(one: Dated, other: Dated): Dated {
          const deletedMs = Math.max(one.deletedMs ?? 0, other.deletedMs ?? 0);
          return { ...merge(kept(one), kept(other)), deletedMs };
        },
        covers: (one, other) => covers(kept(one), kept(other)),
        write: (state, value, context): Dated => ({
          ...write(state, value, context),
          ...(value === null ? { deletedMs: wallNow() } : {}),
        }),
      };
    },
  },
} satisfies PlantedBugs<MakeVersionVectors>;

/** Keeps only the version with the highest count. */
const lastOf = ({ seen, versions }: Siblings): Siblings => ({
  seen,
  versions: versions.toSorted((a, b) => b.count - a.count).slice(0, 1),
});
