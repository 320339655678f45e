/** Registry entry of the pattern Request Batch. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { requestBatchBugs } from './bugs.ts';
import { requestBatchClues } from './clues.ts';
import { requestBatchEvents } from './events.ts';

export const requestBatchPattern = {
  description: 'requests are collected and sent together, and each gets its own response',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['succession', 'partition'],
  bugs: requestBatchBugs,
  events: requestBatchEvents,
  invariants: [],
  judgedBy: { checkers: ['linearizable', 'counter', 'list-append'] },
  clues: requestBatchClues,
} satisfies Pattern;
