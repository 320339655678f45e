/** Wrong on purpose: data nodes that depend on the core too much, or too little. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import {
  permissions,
  reconnection,
  type MakeReconnection,
  type Permissions,
} from './consistent-core.ts';

export const permissionBugs = {
  'act-on-stale-assignment': {
    mistake: 'keeps moving partitions after its lease is over, when others may own them',
    shows: { under: ['partition'], as: ['movers-have-leases'] },
    part: { ...permissions, mayReassign: () => true },
  },
  'core-down-stops-data': {
    mistake: 'serves its partitions only while it has a lease, so it stops when the core is down',
    shows: { under: ['partition', 'kill'], as: ['owners-serve'] },
    part: { ...permissions, mayServe: (isHeld) => isHeld },
  },
} satisfies PlantedBugs<Permissions>;

/** Nodes that request too much when the core is back. */
export const reconnectionBugs = {
  // Elastic Cloud, 18 January 2019: after a failure of the coordination layer all its clients came
  // back at once and read everything again, which took it down again.
  'all-refetch-at-once': {
    mistake: 'reconnects to the core without a delay, and reads the whole map again',
    shows: { under: ['partition', 'kill'], as: ['map-is-read-once'] },
    part: (random) => ({
      ...reconnection(random),
      delayMs: () => 1,
      resumeAfter: () => undefined,
    }),
  },
} satisfies PlantedBugs<MakeReconnection>;
