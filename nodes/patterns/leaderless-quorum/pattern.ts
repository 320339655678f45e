/** Registry entry of the pattern Quorum without a leader. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { quorumReadBugs, quorumsBugs } from './bugs.ts';
import { leaderlessQuorumClues } from './clues.ts';
import { leaderlessQuorumEvents } from './events.ts';

export const leaderlessQuorumPattern = {
  description:
    'any node reads and writes for its clients, through sets of replicas that always overlap',
  system: 'quorum-store',
  workload: 'register',
  nemeses: ['partition', 'kill', 'pause'],
  bugs: { ...quorumReadBugs, ...quorumsBugs },
  events: leaderlessQuorumEvents,
  invariants: [],
  judgedBy: { checkers: ['linearizable', 'converged'] },
  clues: leaderlessQuorumClues,
} satisfies Pattern;
