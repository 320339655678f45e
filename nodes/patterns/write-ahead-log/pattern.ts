/**
 * Registry entry of the pattern Write-Ahead Log.
 *
 * `--pattern` runs the `system`, `workload` and `nemeses` (fault injectors) named here. `bugs` are
 * faulty variants for `--bug`, and `events` are what the pattern's code traces. `invariants` are
 * checked on the traces, and `clues` explain findings from them.
 */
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
  clues: writeAheadLogClues,
} satisfies Pattern;
