/** Registry entry of the pattern Idempotent Receiver. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { idempotentReceiverBugs } from './bugs.ts';
import { idempotentReceiverClues } from './clues.ts';
import { idempotentReceiverEvents } from './events.ts';

export const idempotentReceiverPattern = {
  description:
    'a request that arrives twice takes effect once, and gets the same response both times',
  system: 'replicated-log',
  workload: 'counter',
  nemeses: ['succession', 'kill'],
  options: { retries: '5' },
  bugs: idempotentReceiverBugs,
  events: idempotentReceiverEvents,
  invariants: [],
  judgedBy: {
    checkers: ['counter', 'list-append', 'once'],
    under: ['lost-reply', 'duplicate-request', 'flaky-link', 'partition', 'kill', 'pause'],
  },
  clues: idempotentReceiverClues,
} satisfies Pattern;
