/** Registry entry of the pattern Leader and Followers. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { electionBugs, leadershipBugs, votingBugs } from './bugs.ts';
import { leaderAndFollowersClues } from './clues.ts';
import { leaderAndFollowersEvents } from './events.ts';
import { followedLeadersStay, oneLeaderPerGeneration } from './invariants.ts';
import {
  followersNameOneLeader,
  observedFollowedLeadersStay,
  observedOneLeader,
} from './observed.ts';
import { leadersHoldCommittedEntries } from './leader-completeness.ts';

export const leaderAndFollowersPattern = {
  description: 'one elected node decides the order of changes, and is replaced when it fails',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['partition', 'kill', 'pause'],
  bugs: { ...votingBugs, ...electionBugs, ...leadershipBugs },
  events: leaderAndFollowersEvents,
  invariants: [oneLeaderPerGeneration, followedLeadersStay],
  observed: [
    observedOneLeader,
    followersNameOneLeader,
    observedFollowedLeadersStay,
    leadersHoldCommittedEntries,
  ],
  clues: leaderAndFollowersClues,
} satisfies Pattern;
