/** Wrong on purpose: segmented logs that lose entries at the boundary of two files. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { correctRules } from './segment.ts';
import { openSegments, openSegmentsBy, type OpenSegments } from './segmented-log.ts';

export const segmentedLogBugs = {
  'drop-entry-on-roll': {
    mistake: 'loses the entry that no longer fits into a segment',
    shows: { under: ['kill'], as: ['segments-are-contiguous'] },
    async part(env, options) {
      const read = await openSegments(env, options);
      const { segments } = read;
      return {
        ...read,
        segments: {
          get first() {
            return segments.first;
          },
          isFull: (last) => segments.isFull(last),
          write: (last, records) =>
            segments.write(last, segments.isFull(last) ? records.slice(1) : records),
          cutAfter: (last) => segments.cutAfter(last),
          discardTo: (index) => segments.discardTo(index),
          restartAfter: (last) => segments.restartAfter(last),
        },
      };
    },
  },
  'no-directory-fsync': {
    mistake: 'syncs a new segment but not its folder, so that a power failure removes the file',
    shows: {
      under: ['power-loss'],
      as: ['not-linearizable', 'committed-entries-agree'],
    },
    part: (env, options) =>
      openSegments(
        { ...env, files: { ...env.files, syncFolder: () => Promise.resolve() } },
        options,
      ),
  },
  'off-by-one-base-index': {
    mistake: 'names a segment by the last entry of the one before it',
    shows: { under: ['kill'], as: ['segments-are-contiguous'] },
    part: (env, options) =>
      openSegmentsBy(
        { ...correctRules, baseAfter: ({ index }) => logIndex(Math.max(1, index)) },
        env,
        options,
      ),
  },
  // nats-server#7556: a node that could not read a stream's metadata treated the stream as an
  // orphan, and removed its files with all acknowledged messages
  // (https://github.com/nats-io/nats-server/issues/7556).
  'unreadable-index-means-orphan': {
    mistake: 'treats a segment with an unreadable beginning as unfinished, and removes it',
    shows: {
      under: ['disk-damage'],
      as: ['unexpected-exit'],
      // A flipped bit rarely hits the beginning of a large file.
      options: { 'segment-bytes-max': '200' },
    },
    part: (env, options) =>
      openSegmentsBy({ ...correctRules, isUnfinished: ({ head }) => head === 0 }, env, options),
  },
} satisfies PlantedBugs<OpenSegments>;
