/** Registry entry of the pattern Lease. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { fencingBugs, leaseBugs } from './bugs.ts';
import { leaseClues } from './clues.ts';
import { leaseEvents } from './events.ts';
import { leasesLastTheirTime } from './invariants.ts';
import { observedLeasesLastTheirTime, oneHolder, revokedLeasesStayRevoked } from './observed.ts';

export const leasePattern = {
  description: 'a client holds a name for a limited time, and renews it before the time is over',
  system: 'replicated-log',
  workload: 'lock',
  nemeses: ['clock', 'pause', 'kill', 'partition'],
  bugs: { ...leaseBugs, ...fencingBugs },
  events: leaseEvents,
  invariants: [leasesLastTheirTime],
  observed: [observedLeasesLastTheirTime, revokedLeasesStayRevoked, oneHolder],
  clues: leaseClues,
} satisfies Pattern;
