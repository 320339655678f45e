/** Registry entry of the pattern Segmented Log. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { segmentedLogBugs } from './bugs.ts';
import { segmentedLogEvents } from './events.ts';
import { segmentsAreContiguous } from './invariants.ts';
import { observedSegmentsAreContiguous } from './observed.ts';

export const segmentedLogPattern = {
  description:
    'the log is a sequence of files, so that old entries can be removed without touching new ones',
  system: 'replicated-log',
  workload: 'set',
  nemeses: ['kill', 'power-loss'],
  options: { 'segment-bytes-max': '2000' },
  bugs: segmentedLogBugs,
  events: segmentedLogEvents,
  invariants: [segmentsAreContiguous],
  observed: [observedSegmentsAreContiguous],
} satisfies Pattern;
