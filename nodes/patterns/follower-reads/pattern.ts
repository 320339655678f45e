/** Registry entry of the pattern Follower Reads. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { followerReadsBugs, visibleStateBugs } from './bugs.ts';
import { followerReadsClues } from './clues.ts';

export const followerReadsPattern = {
  description: 'every node serves reads, and never from an older state than the client has seen',
  system: 'replicated-log',
  workload: 'session',
  nemeses: ['slow-link', 'partition', 'kill', 'pause'],
  options: { reads: 'follower' },
  bugs: { ...followerReadsBugs, ...visibleStateBugs },
  events: {},
  invariants: [],
  judgedBy: { checkers: ['session-guarantees', 'linearizable'] },
  clues: followerReadsClues,
} satisfies Pattern;
