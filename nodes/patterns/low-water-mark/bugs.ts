/** Wrong on purpose: low-water marks that discard what is still needed. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import type { SavedChanges } from '../state-watch/change-history.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { lowWaterMark, lowWaterMarkBy, type MakeLowWaterMark } from './low-water-mark.ts';
import type { ReplicatedState } from './replicated-state.ts';

export const lowWaterMarkBugs = {
  'discard-before-snapshot-durable': {
    mistake: 'discards entries while the snapshot that has them is still being written',
    shows: { under: ['kill'], as: ['discarded-entries-are-covered'] },
    part: (env, options) =>
      lowWaterMarkBy(env, options, async (at, state) => {
        await options.log.discardTo(logIndex(at.index - options.entriesKept));
        await options.snapshots.keep({ at, state });
      }),
  },
  'discard-past-applied': {
    mistake: 'discards the whole log, even entries that are not in the state yet',
    shows: { under: ['kill'], as: ['discarded-entries-are-covered', 'unexpected-exit'] },
    part: (env, options) =>
      lowWaterMarkBy(env, options, async (at, state) => {
        await options.snapshots.keep({ at, state });
        await options.log.discardTo(options.log.last.index);
      }),
  },
  'snapshot-misses-dedup-table': {
    mistake: "leaves clients' last replies out of its snapshots, so that a retry is executed again",
    shows: {
      under: ['kill', 'succession'],
      as: ['counter'],
      workload: 'counter',
      options: { retries: '5', 'snapshot-after-entries': '5' },
    },
    part: (env, options) =>
      lowWaterMark(env, {
        ...options,
        state: changedWhenSaved(options.state, () => ({ replies: [] })),
      }),
  },
  // etcd#18089: compaction removed all of a deleted key, and a watch that began at the revision of
  // the deletion never received it (https://github.com/etcd-io/etcd/issues/18089).
  'compaction-drops-last-delete': {
    mistake: 'leaves deletions out of its snapshots, although watches may still need their events',
    shows: {
      under: ['kill', 'power-loss'],
      as: ['missing-event'],
      workload: 'watch',
      options: { deletes: 'true' },
    },
    part: (env, options) =>
      lowWaterMark(env, { ...options, state: changedWhenSaved(options.state, withoutDeletions) }),
  },
} satisfies PlantedBugs<MakeLowWaterMark>;

/** The same state, except that some parts of it are saved differently. */
const changedWhenSaved = (
  state: ReplicatedState,
  change: (saved: SavedPieces) => object,
): ReplicatedState => ({
  save() {
    const saved = state.save() as SavedPieces;
    return { ...saved, ...change(saved) };
  },
  load: (saved) => state.load(saved),
});

interface SavedPieces {
  readonly changes: SavedChanges;
}

const withoutDeletions = ({ changes }: SavedPieces): SavedPieces => ({
  changes: { ...changes, events: changes.events.filter(([, , value]) => value !== null) },
});
