/** Registry entry of the pattern State Watch. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { stateWatchBugs } from './bugs.ts';

export const stateWatchPattern = {
  description: 'clients receive changes as they happen, and resume after a lost connection',
  system: 'replicated-log',
  workload: 'watch',
  nemeses: ['partition', 'kill', 'pause'],
  bugs: stateWatchBugs,
  events: {},
  invariants: [],
  judgedBy: { checkers: ['watch', 'watch-delivery'] },
} satisfies Pattern;
