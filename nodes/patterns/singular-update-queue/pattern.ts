/** Registry entry of the pattern Singular Update Queue. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { singularUpdateQueueBugs } from './bugs.ts';
import { singularUpdateQueueClues } from './clues.ts';
import { singularUpdateQueueEvents } from './events.ts';
import { updateQueuesAreBounded, updatesKeepTheirTurn, updatesRunAlone } from './invariants.ts';
import {
  observedUpdateQueuesAreBounded,
  observedUpdatesKeepTheirTurn,
  observedUpdatesRunAlone,
} from './observed.ts';

export const singularUpdateQueuePattern = {
  description: 'one consumer makes all changes, one after the other, from a bounded queue',
  system: 'replicated-log',
  workload: 'counter',
  nemeses: ['pause', 'slow-disk'],
  bugs: singularUpdateQueueBugs,
  events: singularUpdateQueueEvents,
  invariants: [updatesRunAlone, updatesKeepTheirTurn, updateQueuesAreBounded],
  observed: [observedUpdatesRunAlone, observedUpdatesKeepTheirTurn, observedUpdateQueuesAreBounded],
  clues: singularUpdateQueueClues,
} satisfies Pattern;
