/** Registry entry of the pattern Write-Ahead Log. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { appliedIndexBugs, writeAheadLogBugs } from './bugs.ts';
import { writeAheadLogClues } from './clues.ts';
import { writeAheadLogEvents } from './events.ts';

export const writeAheadLogPattern = {
  description: 'every change is on disk before it is acknowledged, and is replayed after a crash',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['kill', 'power-loss'],
  bugs: { ...writeAheadLogBugs, ...appliedIndexBugs },
  events: writeAheadLogEvents,
  invariants: [],
  judgedBy: {
    checkers: [
      'linearizable',
      'set',
      'set-full',
      'list-append',
      'counter',
      'log',
      'total-queue',
      'siblings',
    ],
    under: ['kill', 'power-loss', 'crash-point', 'disk-error', 'disk-damage'],
  },
  clues: writeAheadLogClues,
} satisfies Pattern;
