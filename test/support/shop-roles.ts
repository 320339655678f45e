/** The roles of a typical service, as a plan records them, for tests that need no cluster. */
import type { PlannedRole } from '../../src/core/model/topology.ts';

export const role = (name: string, changes: Partial<PlannedRole> = {}): PlannedRole => ({
  name,
  count: 1,
  listens: true,
  hasPeers: false,
  servesClients: false,
  faults: true,
  job: false,
  ...changes,
});

export const shopRoles: readonly PlannedRole[] = [
  role('db', { upgradable: true }),
  role('migrate', { job: true, listens: false }),
  role('payments', { faults: false }),
  role('api', { count: 3, servesClients: true, upgradable: true }),
  role('worker', { listens: false }),
];

/** The same with a replicated store. */
export const shopRolesWithEtcd: readonly PlannedRole[] = [
  ...shopRoles,
  role('etcd', { count: 3, hasPeers: true, replicated: true }),
];
