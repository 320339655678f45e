/**
 * new-address: nodes are killed and return with another IP address, like recreated containers or
 * rescheduled pods. Their names follow them.
 *
 * A node keeps its new address. Healing waits for the other nodes' DNS caches, so that a correct
 * cache does not use up the recovery bound.
 */
import { linkBetween, type NodeId } from '../src/core/model/ids.ts';
import { type AddressChange, nameCacheSecondsMax } from '../src/core/seams/names.ts';
import type { FaultEffect, FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, nsPerSecond, sleep } from '../src/core/time.ts';
import { attemptAll } from './attempt.ts';
import { faultCycle } from './cycle.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { callersIn, whyImmovable, whyPinned } from './name-use.ts';
import { nodeAimFields } from './schema/common.ts';
import {
  asksForLeader,
  drawTargets,
  resolveTarget,
  type TargetedFault,
  targetNames,
  targetOption,
} from './targets.ts';

const family = 'new-address';
const pollNs = 250 * nsPerMs;
/** The time in which the links tell the peers that the killed node's connections are closed. */
const closingNs = 500 * nsPerMs;
/** Below the limit of a nemesis's operation. */
const startNsMax = 45 * nsPerSecond;

export const newAddress: Nemesis<TargetedFault> = healingAfterApply({
  family,
  description: `kills nodes and restarts them at a new IP address, under the same name (targets: ${targetNames.join(', ')})`,
  needs: ['nodes.kill', 'names.move'],
  isOnlyByName: true,
  apply: ({ value }, cluster) => moveTargets(cluster, value as TargetedFault),
  heal: outlastCaches,

  generator(context) {
    const { random, stability, options, leaderFirst } = context;
    const draw = drawTargets(family, options, context, { leaderFirst });
    return faultCycle({ random, stability, draw });
  },
  options: targetOption(family),
  asksForLeader: (options) => asksForLeader(family, options),
  schema: { variants: (names) => [nodeAimFields(names)] },
});

async function moveTargets(cluster: Cluster, fault: TargetedFault): Promise<FaultReport> {
  const { nodes, names, clock } = cluster;
  const { targets, evidence } = await resolveTarget(fault, cluster);
  const callersOf = await callersIn(cluster);
  const reasons = await Promise.all(
    targets.map(async (node) => {
      if ((await nodes.state(node)) !== 'running') return `${node} is not running`;
      if (await names!.undoIfPinned(node)) return whyPinned(node);
      return whyImmovable(node, callersOf(node));
    }),
  );
  const movable = targets.filter((_, index) => reasons[index] === undefined);
  if (movable.length === 0)
    return { outcome: 'skipped', evidence: { ...evidence, why: reasons[0] ?? 'it has no target' } };

  const changes: Record<string, AddressChange> = {};
  const moveFailures = await attemptAll(movable, (node) =>
    nodes.whileDead!(node, async () => {
      await sleep(clock, closingNs);
      changes[node] = await names!.move(node);
    }),
  );
  const startFailures = await attemptAll(movable, (node) => restartMoved(cluster, node));
  const after: Record<string, object> = {};
  for (const node of movable) after[node] = { state: await nodes.state(node), ...changes[node] };
  return {
    outcome: moveFailures.length === 0 ? 'installed' : 'indeterminate',
    evidence: { ...evidence, after, failures: [...moveFailures, ...startFailures] },
    measure: () => effectOn(cluster, movable),
  };
}

/** A node that listens at its old address would never become ready, so its start is watched. */
async function restartMoved({ nodes, names, clock }: Cluster, node: NodeId): Promise<void> {
  const deadlineNs = clock.now() + startNsMax;
  let hasReturned = false;
  const restarted = nodes.restart(node).finally(() => (hasReturned = true));
  restarted.catch(() => {});
  const isStarting = async (): Promise<boolean> =>
    !hasReturned ||
    ((await nodes.state(node)) === 'running' && (await nodes.status(node)) === undefined);
  while (clock.now() < deadlineNs) {
    await sleep(clock, pollNs);
    await names!.undoIfPinned(node);
    if (!(await isStarting())) return restarted;
  }
}

async function effectOn({ names }: Cluster, moved: readonly NodeId[]): Promise<FaultEffect> {
  let why = `no node connected to ${moved.join(' or ')} after the move`;
  for (const { node, following, stale } of await names!.moves()) {
    if (!moved.includes(node)) continue;
    if (await names!.undoIfPinned(node)) why = whyPinned(node);
    else if (following.length + stale.length > 0) return { hit: true };
  }
  return { hit: false, why };
}

async function outlastCaches({ names, clock }: Cluster): Promise<FaultReport> {
  for (;;) {
    const lagging = (await names!.moves()).filter(({ stale }) => stale.length > 0);
    if (lagging.every(({ ageSeconds }) => ageSeconds >= nameCacheSecondsMax)) {
      const toOldAddress = lagging.flatMap(({ node, stale }) =>
        stale.map((caller) => linkBetween(caller, node)),
      );
      return { outcome: 'installed', evidence: { toOldAddress } };
    }
    await sleep(clock, nsPerSecond);
  }
}
