/** Registry entry of the pattern Key-Range Partitions. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { cutScanBugs, rangeBugs, resumeSplitsBugs, spanToReadBugs } from './bugs.ts';
import { keyRangePartitionsClues } from './clues.ts';
import { keyRangePartitionsEvents } from './events.ts';
import { oneOwnerForAKey, rangesDoNotOverlap } from './invariants.ts';
import { oldOwnersStop } from '../fixed-partitions/observed.ts';
import { observedOneOwnerForAKey, observedRangesDoNotOverlap } from './observed.ts';

export const keyRangePartitionsPattern = {
  description: 'keys are in ranges, in their order, which are split when they grow or get hot',
  system: 'partitioned-store',
  workload: 'scan',
  nemeses: ['partition', 'kill', 'pause'],
  options: { partitions: 'ranges', 'split-keys-max': '10' },
  bugs: { ...cutScanBugs, ...spanToReadBugs, ...rangeBugs, ...resumeSplitsBugs },
  events: keyRangePartitionsEvents,
  invariants: [rangesDoNotOverlap, oneOwnerForAKey],
  observed: [observedRangesDoNotOverlap, observedOneOwnerForAKey, oldOwnersStop],
  judgedBy: { checkers: ['scans'] },
  clues: keyRangePartitionsClues,
} satisfies Pattern;
