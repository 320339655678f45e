/** Registry entry of the pattern Generation Clock. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { generationClockBugs, synchronisationBugs } from './bugs.ts';
import { generationClockClues } from './clues.ts';
import { generationClockEvents } from './events.ts';
import { generationNeverGoesBack } from './invariants.ts';
import { observedGenerationNeverGoesBack } from './observed.ts';
import { oneVotePerGeneration } from './one-vote.ts';
import { observedOneLeader } from '../leader-and-followers/observed.ts';

export const generationClockPattern = {
  description:
    'every leader has a higher number than the one before, so that messages of a deposed leader are refused',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['kill', 'succession'],
  bugs: { ...generationClockBugs, ...synchronisationBugs },
  events: generationClockEvents,
  invariants: [generationNeverGoesBack],
  observed: [observedGenerationNeverGoesBack, oneVotePerGeneration, observedOneLeader],
  clues: generationClockClues,
} satisfies Pattern;
