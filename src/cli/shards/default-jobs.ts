/** Decides how many clusters a sweep runs at once if `--jobs` does not say. */
import { availableParallelism, cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Plan } from '../../core/model/plan.ts';
import { hasExternalRoles, usesEnv } from '../../core/model/roles.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { shardOf } from '../../core/model/shard.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { calmBoundsOf } from '../../run/phases/calm-cluster.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { sweepsCluster } from '../../run/plan/sweep-settings.ts';
import { noNetworks } from '../../runtimes/network/namespaces/available.ts';

/** Each shard repeats the first steps, and its cluster ages less. */
const jobsMax = 4;
const nodesPerCore = 3;
const bytesPerNode = 2 ** 30;
const sampleMs = 300;

export interface HostCapacity {
  readonly idleCores: number;
  readonly freeBytes: number;
}

export async function defaultJobs(plan: Plan, resolved: ResolvedPlan): Promise<number> {
  const nodes = topologyOf(plan).nodes.length;
  if (!mayDivide(plan, resolved) || noNetworks(nodes) !== undefined) return 1;
  return jobsWithin({ idleCores: await idleCores(), freeBytes: process.availableMemory() }, nodes);
}

export function jobsWithin({ idleCores: cores, freeBytes }: HostCapacity, nodes: number): number {
  const byCores = Math.round(cores) / Math.ceil(nodes / nodesPerCore);
  return Math.max(1, Math.floor(Math.min(jobsMax, byCores, freeBytes / (nodes * bytesPerNode))));
}

/** dsp cannot see what the user's code shares, and a neighbour could break a bound on latency. */
function mayDivide(plan: Plan, { system, workload, sweep, nemeses }: ResolvedPlan): boolean {
  const isWhole = sweep !== undefined && sweep.only === undefined && shardOf(plan) === undefined;
  if (!isWhole || !sweepsCluster(workload) || usesEnv(system)) return false;
  const isIsolated =
    traitsOf(plan.runtime).hasHostProxies &&
    plan.network !== 'host' &&
    !hasExternalRoles(system) &&
    !system.outside?.length;
  const hasCustomSteps = nemeses.some(({ custom }) => custom) || Boolean(sweep.scenarios?.length);
  const hasBounds =
    Object.keys(calmBoundsOf(plan, system, false)).length > 0 ||
    system.stallSecondsMax?.(plan.options) !== undefined;
  return isIsolated && !hasCustomSteps && !hasBounds;
}

async function idleCores(): Promise<number> {
  const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0);
  const beforeMs = idleMs();
  const beganMs = performance.now();
  await sleep(sampleMs);
  return Math.min(availableParallelism(), (idleMs() - beforeMs) / (performance.now() - beganMs));
}
