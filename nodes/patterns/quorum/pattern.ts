/** Registry entry of the pattern Quorum. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { amnesiaBugs, electionQuorumBugs, quorumBugs } from './bugs.ts';
import { quorumClues } from './clues.ts';
import { quorumEvents } from './events.ts';
import { appliedEntriesAreOnAMajority } from './invariants.ts';
import { observedEntriesOnAMajority } from './observed.ts';
import { observedOneLeader } from '../leader-and-followers/observed.ts';
import { leadersHoldCommittedEntries } from '../leader-and-followers/leader-completeness.ts';

export const quorumPattern = {
  description:
    'a decision needs a majority of all members, so that any two decisions share a member',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['partition', 'kill'],
  bugs: { ...quorumBugs, ...electionQuorumBugs, ...amnesiaBugs },
  events: quorumEvents,
  invariants: [appliedEntriesAreOnAMajority],
  observed: [observedEntriesOnAMajority, observedOneLeader, leadersHoldCommittedEntries],
  clues: quorumClues,
} satisfies Pattern;
