/** Registry entry of the pattern Heartbeat. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { heartbeatBugs } from './bugs.ts';
import { heartbeatClues } from './clues.ts';
import { heartbeatEvents } from './events.ts';

export const heartbeatPattern = {
  description: 'a node that sends nothing for too long is considered dead',
  system: 'replicated-log',
  workload: 'detection',
  nemeses: ['pause', 'kill', 'clock'],
  bugs: heartbeatBugs,
  events: heartbeatEvents,
  invariants: [],
  judgedBy: { checkers: ['detection'] },
  clues: heartbeatClues,
} satisfies Pattern;
