/**
 * Registry entry of the pattern Singular Update Queue.
 *
 * `--pattern` runs the `system`, `workload` and `nemeses` (fault injectors) named here. `bugs` are
 * faulty variants for `--bug`, and `events` are what the pattern's code traces. `invariants` are
 * checked on the traces, and `clues` explain findings from them.
 */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { singularUpdateQueueBugs } from './bugs.ts';
import { singularUpdateQueueClues } from './clues.ts';
import { singularUpdateQueueEvents } from './events.ts';
import { updateQueuesAreBounded, updatesKeepTheirTurn, updatesRunAlone } from './invariants.ts';

export const singularUpdateQueuePattern = {
  description: 'one consumer makes all changes, one after the other, from a bounded queue',
  system: 'replicated-log',
  workload: 'counter',
  nemeses: ['pause', 'slow-disk'],
  bugs: singularUpdateQueueBugs,
  events: singularUpdateQueueEvents,
  invariants: [updatesRunAlone, updatesKeepTheirTurn, updateQueuesAreBounded],
  clues: singularUpdateQueueClues,
} satisfies Pattern;
