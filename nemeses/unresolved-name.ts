/**
 * unresolved-name: nodes are killed and their names stop resolving, as in Docker and Kubernetes. In
 * a replicated role, one of their peers is restarted meanwhile, because many programs look up names
 * only when they start.
 */
import type { NodeId } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import { nameCacheSecondsMax } from '../src/core/seams/names.ts';
import type { FaultEffect, FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { attemptAll } from './attempt.ts';
import { faultCycle } from './cycle.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { kill } from './kill.ts';
import { isReplicated } from './roles.ts';
import { nodeAimFields, switchField } from './schema/common.ts';
import {
  asksForLeader,
  drawTargets,
  resolveTarget,
  type TargetedFault,
  targetNames,
  targetOption,
} from './targets.ts';

export type UnresolvedNameFault = TargetedFault & {
  /** The node to restart, unless it is a target. */
  readonly peer?: NodeId;
  /** For a sweep's comparison: the targets are down, but their names resolve. */
  readonly resolves?: true;
};

const family = 'unresolved-name';
const pollNs = 200 * nsPerMs;
/** The JVM's default of `networkaddress.cache.negative.ttl`. */
const negativeCacheSeconds = 10;

export const unresolvedName: Nemesis<UnresolvedNameFault> = healingAfterApply({
  family,
  description: `kills nodes, makes DNS lookups of their names fail, and restarts a peer meanwhile (targets: ${targetNames.join(', ')})`,
  needs: ['nodes.kill', 'names.withdraw'],
  isOnlyByName: true,
  apply: ({ value }, cluster) => stopTargets(cluster, value as UnresolvedNameFault),
  async heal(cluster) {
    await cluster.names!.restore();
    const report = await kill.heal(cluster);
    while (await mayCacheFailure(cluster)) await sleep(cluster.clock, pollNs);
    return report;
  },

  generator(context) {
    const { random, stability, options, leaderFirst, topology } = context;
    const drawTarget = drawTargets(family, options, context, { leaderFirst });
    const draw = (drawn: Random, isFirst: boolean): UnresolvedNameFault => {
      const fault = drawTarget(drawn, isFirst);
      const role = topology?.roles.find(({ name }) => name === fault.role);
      const hasPeers = role === undefined || isReplicated(role);
      return hasPeers ? { ...fault, peer: fault.order.at(-1)! } : fault;
    };
    return faultCycle({ random, stability, draw });
  },
  options: targetOption(family),
  asksForLeader: (options) => asksForLeader(family, options),
  schema: {
    variants: (names) => [
      {
        ...nodeAimFields(names),
        peer: names.node.optional().describe('the node to restart meanwhile'),
        resolves: switchField('the nodes are down, but their names still resolve'),
      },
    ],
  },
});

async function stopTargets(cluster: Cluster, fault: UnresolvedNameFault): Promise<FaultReport> {
  const { nodes, names } = cluster;
  const { peer, resolves = false } = fault;
  const { targets, evidence } = await resolveTarget(fault, cluster);
  const countFailures = async (): Promise<number> =>
    (await names!.lookUps())
      .filter(({ to }) => targets.includes(to))
      .reduce((sum, { failures }) => sum + failures, 0);
  const failuresBefore = await countFailures();
  const measure = async (): Promise<FaultEffect> =>
    (await countFailures()) > failuresBefore
      ? { hit: true }
      : { hit: false, why: `no node looked up ${targets.join(' or ')} during the outage` };

  const restartsPeer = peer !== undefined && !targets.includes(peer);
  const after: Record<string, object> = {};
  const failures = await attemptAll(targets, async (node) => {
    await nodes.whileDead!(node, () => (resolves ? names!.restore() : names!.withdraw(node)));
    after[node] = { state: await nodes.state(node), resolves, ...(restartsPeer && { peer }) };
  });
  if (restartsPeer) await relaunch(cluster, peer);
  return {
    outcome: failures.length === 0 ? 'installed' : 'indeterminate',
    evidence: {
      ...evidence,
      after,
      ...(restartsPeer && { restarted: { [peer]: await nodes.state(peer) } }),
      failures,
    },
    ...(!resolves && { measure }),
  };
}

/**
 * Resolves when the node has been launched, since it may not become ready before healing. If its
 * start fails, the run records the exit, or finds that the node does not recover.
 */
async function relaunch({ nodes, clock }: Cluster, node: NodeId): Promise<void> {
  await nodes.kill(node);
  let hasReturned = false;
  void Promise.allSettled([nodes.restart(node)]).then(() => (hasReturned = true));
  const isLaunched = async (): Promise<boolean> =>
    hasReturned || (await nodes.state(node)) !== 'dead';
  while (!(await isLaunched())) await sleep(clock, pollNs);
}

/**
 * Whether a node may still rely on a failed look-up. One that does not repeat it may just have no
 * need to, so the longest caches are awaited only while the cluster is unsettled.
 */
async function mayCacheFailure({ names, nodes }: Cluster): Promise<boolean> {
  const agesMs = (await names!.lookUps()).flatMap(({ failedMsAgo }) => failedMsAgo ?? []);
  const ageSeconds = Math.min(...agesMs) / 1000;
  if (ageSeconds < negativeCacheSeconds) return true;
  return ageSeconds < nameCacheSecondsMax && !(await nodes.areSettled());
}
