/** Wrong on purpose: ranges that lose keys or have two owners once they were split. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { partitionAt } from '../fixed-partitions/partition-map.ts';
import { rangeOf, type RangeOf, type ResumeSplits } from './key-range-partitions.ts';
import { cutScan, type CutScan, type SpanToRead } from './scan-pieces.ts';

/** Nodes that divide the range of a scan wrongly. */
export const cutScanBugs = {
  'lose-split-key': {
    mistake: 'assumes that a range begins after the key at which it was split off',
    shows: { under: ['partition', 'kill'], as: ['scans'] },
    part: (map, span) =>
      cutScan(map, span).map(({ partition, from, until }, index) => ({
        partition,
        from: index === 0 ? from : `${from}\0`,
        until,
      })),
  },
} satisfies PlantedBugs<CutScan>;

/** Owners that read less than the requested span. */
export const spanToReadBugs = {
  'scan-skips-new-range': {
    mistake: 'reads only the first of the ranges into which a span was split since the scan began',
    shows: { under: ['partition', 'kill'], as: ['scans'] },
    part: (map, { from, until }) => {
      const next = map.find(({ start }) => start > from)?.start;
      return { from, until: next !== undefined && (until === null || next < until) ? next : until };
    },
  },
} satisfies PlantedBugs<SpanToRead>;

/** Nodes that look for a key in the wrong range. */
export const rangeBugs = {
  'overlap-after-split': {
    mistake: 'restores the old bounds of its ranges after a restart, so they overlap new ones',
    shows: { under: ['kill'], as: ['scans', 'one-owner-for-a-key', 'ranges-do-not-overlap'] },
    part(map, key, atStart) {
      const before = partitionAt(atStart, key);
      const unchanged = map.find(
        ({ start, owner }) => start === before?.start && owner === before.owner,
      );
      return unchanged ?? rangeOf(map, key, atStart);
    },
  },
} satisfies PlantedBugs<RangeOf>;

/** Owners that undo a split. */
export const resumeSplitsBugs = {
  // HBASE-23693: a split that was finished is rolled back, and the new regions are removed with
  // their data (https://issues.apache.org/jira/browse/HBASE-23693).
  'roll-back-a-finished-split': {
    mistake: 'treats a split that a kill interrupted as failed, and removes the new range',
    shows: { under: ['kill'], as: ['scans'] },
    part(pending, values, map) {
      for (const at of pending) {
        const range = partitionAt(map, at);
        values.discard((key) => key >= at && partitionAt(map, key) === range);
      }
      pending.clear();
      return [];
    },
  },
} satisfies PlantedBugs<ResumeSplits>;
