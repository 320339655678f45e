/** Registry entry of the pattern Two-Phase Commit. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { coordinatorBugs, participantBugs } from './bugs.ts';
import { twoPhaseCommitClues } from './clues.ts';
import { twoPhaseCommitEvents } from './events.ts';
import { transactionsEndAlike } from './invariants.ts';
import { observedTransactionsEndAlike, yesVotesEnd } from './observed.ts';

export const twoPhaseCommitPattern = {
  description: 'a transaction on several nodes happens on all of them or on none',
  system: 'partitioned-store',
  workload: 'append',
  nemeses: ['partition', 'kill', 'pause'],
  bugs: { ...coordinatorBugs, ...participantBugs },
  events: twoPhaseCommitEvents,
  invariants: [transactionsEndAlike],
  observed: [observedTransactionsEndAlike, yesVotesEnd],
  clues: twoPhaseCommitClues,
} satisfies Pattern;
