/** Systems to plan steps for. Containers can be planned on any host. */
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import type { PlannedRole } from '../../core/model/topology.ts';
import { builtIn } from '../../run/plan/definitions.ts';
import { makePlan, resolvePlan } from '../../run/plan/plan.ts';
import { clusterCatalogue } from '../cluster/catalogue.ts';
import type { Step } from '../step.ts';
import { stepIndex } from './plan-steps.ts';
import { assumedSystem, type SweptSystem } from './system.ts';

export function etcdSystem(settings: object = {}): SweptSystem {
  const defaults = { system: 'etcd', runtime: 'docker', nodes: 3, nemesis: ['sweep'], seed: '1' };
  const plan = makePlan(
    settingsFromConfig(configSchema.parse({ ...defaults, ...settings })),
    builtIn,
  );
  return assumedSystem(plan, resolvePlan(plan, builtIn));
}

const etcd = etcdSystem();

export function systemOfRoles(
  roles: readonly PlannedRole[],
  skip: readonly string[] = [],
): SweptSystem {
  const { system: servers } = etcd.resolved;
  const [server] = Object.values(servers.roles);
  const system = {
    ...servers,
    roles: Object.fromEntries(roles.map(({ name }) => [name, server!])),
  };
  return assumedSystem(
    { ...etcd.plan, roles },
    { ...etcd.resolved, system, sweep: { ...etcd.resolved.sweep!, skip } },
  );
}

export const stepNamed = (id: string, changes: Partial<SweptSystem> = {}): Step =>
  stepIndex(clusterCatalogue, { ...etcd, ...changes }).find(id)!;

export const idsOf = (steps: readonly Step[]): string[] => steps.map(({ name }) => name.id);
