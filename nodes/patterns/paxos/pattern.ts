/** Registry entry of the pattern Paxos. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { acceptorBugs, ballotBugs, proposerBugs } from './bugs.ts';
import { paxosClues } from './clues.ts';
import { paxosEvents } from './events.ts';
import { chosenValuesStay, learnedValuesAreChosen, oneValuePerSlot } from './invariants.ts';
import {
  observedChosenValuesStay,
  observedLearnedValuesAreChosen,
  observedOneValuePerSlot,
  promisesAreKept,
} from './observed.ts';

export const paxosPattern = {
  description:
    'members agree on one value for each slot of a log, although any of them may fail and restart',
  system: 'paxos',
  workload: 'register',
  nemeses: ['partition', 'kill', 'succession'],
  bugs: { ...ballotBugs, ...acceptorBugs, ...proposerBugs },
  events: paxosEvents,
  invariants: [oneValuePerSlot, learnedValuesAreChosen, chosenValuesStay],
  observed: [
    observedOneValuePerSlot,
    observedLearnedValuesAreChosen,
    observedChosenValuesStay,
    promisesAreKept,
  ],
  clues: paxosClues,
} satisfies Pattern;
