/**
 * Wrong on purpose: reads that do not write back the value they return, and quorums that do not
 * overlap.
 */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { quorumReadWithRepair, type MakeQuorumRead } from './leaderless-quorum.ts';
import { chooseQuorums, type ChooseQuorums } from './quorums.ts';

export const quorumReadBugs = {
  'no-write-back': {
    mistake: 'returns the newest value, and does not write it back to the other replicas',
    // All nodes are killed while a write has reached some of them, so the write is never completed.
    shows: {
      under: ['kill', 'partition'],
      as: ['not-linearizable'],
      options: { 'kill.target': 'all' },
    },
    part: (options) => quorumReadWithRepair(options, () => {}),
  },
  // scylladb#6299: reads returned before the replicas that lacked the value were repaired, so
  // a later read could still return the old one (https://github.com/scylladb/scylladb/issues/6299).
  'async-read-repair': {
    mistake: 'responds to a read before the value is written back',
    shows: { under: ['slow-disk', 'partition'], as: ['not-linearizable'] },
    part: (options) =>
      quorumReadWithRepair(options, (writeBack) => {
        writeBack().catch(() => {});
      }),
  },
} satisfies PlantedBugs<MakeQuorumRead>;

/** Quorums that may have no replica in common. */
export const quorumsBugs = {
  'r-plus-w-equals-n': {
    mistake: 'uses read and write quorums that need not overlap (2 and 3 of 5)',
    shows: { under: ['partition', 'pause'], as: ['not-linearizable'] },
    part(members, configured) {
      const { write } = chooseQuorums(members, configured);
      return { read: Math.max(1, members - write), write };
    },
  },
} satisfies PlantedBugs<ChooseQuorums>;
