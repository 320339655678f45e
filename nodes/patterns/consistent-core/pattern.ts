/** Registry entry of the pattern Consistent Core. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { permissionBugs, reconnectionBugs } from './bugs.ts';
import { consistentCoreClues } from './clues.ts';
import { consistentCoreEvents } from './events.ts';
import { mapIsReadOnce, moversHaveLeases, ownersServe } from './invariants.ts';
import {
  observedMapIsReadOnce,
  observedMoversHaveLeases,
  observedOwnersServe,
} from './observed.ts';
import { observedOnePartitionOwner, oldOwnersStop } from '../fixed-partitions/observed.ts';
import { oneHolder } from '../lease/observed.ts';

export const consistentCorePattern = {
  description: 'a few nodes with a replicated log decide which of many other nodes owns what',
  system: 'partitioned-store',
  workload: 'register',
  nemeses: ['partition', 'kill', 'membership'],
  options: { 'move-every-ms': '200', 'lease-duration-ms': '500' },
  bugs: { ...permissionBugs, ...reconnectionBugs },
  events: consistentCoreEvents,
  invariants: [moversHaveLeases, ownersServe, mapIsReadOnce],
  observed: [
    observedMoversHaveLeases,
    observedOwnersServe,
    observedMapIsReadOnce,
    observedOnePartitionOwner,
    oldOwnersStop,
    oneHolder,
  ],
  clues: consistentCoreClues,
} satisfies Pattern;
