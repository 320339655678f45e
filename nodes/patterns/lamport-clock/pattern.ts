/**
 * Registry entry of the pattern Lamport Clock.
 *
 * `--pattern` runs the `system`, `workload` and `nemeses` (fault injectors) named here. `bugs` are
 * faulty variants for `--bug`, and `events` are what the pattern's code traces. `invariants` are
 * checked on the traces.
 */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { lamportClockBugs } from './bugs.ts';
import { lamportClockEvents } from './events.ts';
import { timesFollowCauses } from './invariants.ts';

export const lamportClockPattern = {
  description: 'a counter in every message, so that the cause of an event has a lower time',
  system: 'quorum-store',
  workload: 'causal',
  nemeses: ['kill', 'partition'],
  bugs: lamportClockBugs,
  events: lamportClockEvents,
  invariants: [timesFollowCauses],
} satisfies Pattern;
