/**
 * Puts a node in order after damage to a kind of file. It keeps its files if it works on them with
 * its bits flipped back. Otherwise it gets the copy that was taken before the damage.
 */
import type { NodeId } from '../src/core/model/ids.ts';
import { roleOf } from '../src/core/model/topology.ts';
import type { FileKinds } from '../src/core/seams/host-faults.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, nsPerSecond, sleep } from '../src/core/time.ts';
import { findLeader } from './leader.ts';
import { restrictToRole } from './roles.ts';

const settleSecondsMax = 15;
const electionSecondsMax = 5;
const replicationSeconds = 1;
const pollMs = 100;

/** Resolves with a description if the copy was needed. */
export async function putInOrder(
  cluster: Cluster,
  kinds: FileKinds,
  node: NodeId,
): Promise<string | undefined> {
  await kinds.flipBack(node);
  const needsCopy = !(await rejoins(cluster, node));
  if (needsCopy) {
    await kinds.restoreCopy(node);
    await awaitOthers(cluster, node);
    await startOnDamage(cluster, node);
  }
  await kinds.dropCopy(node);
  return needsCopy ? 'its files were restored from a copy' : undefined;
}

/** A node may refuse damaged files by never becoming ready, so the fault has not failed then. */
export const startOnDamage = ({ nodes }: Cluster, node: NodeId): Promise<void> =>
  nodes.restart(node).catch(() => {});

async function rejoins(cluster: Cluster, node: NodeId): Promise<boolean> {
  const { nodes } = cluster;
  await startOnDamage(cluster, node);
  const isDead = async (): Promise<boolean> => (await nodes.state(node)) === 'dead';
  const isDecided = async (): Promise<boolean> => (await isDead()) || nodes.areSettled();
  return (await poll(cluster, isDecided, settleSecondsMax)) && !(await isDead());
}

/** The copy lacks what the node has acknowledged since, so the others must share that first. */
async function awaitOthers(cluster: Cluster, node: NodeId): Promise<void> {
  const { nodes } = restrictToRole(cluster, roleOf(cluster.topology, node)!.name);
  if (nodes.ids.length === 1) return;
  const hasOtherLeader = async (): Promise<boolean> =>
    ((await findLeader(nodes)).leader ?? node) !== node;
  await poll(cluster, hasOtherLeader, electionSecondsMax);
  await sleep(cluster.clock, replicationSeconds * nsPerSecond);
}

async function poll(
  { clock }: Cluster,
  condition: () => Promise<boolean>,
  secondsMax: number,
): Promise<boolean> {
  const deadlineNs = clock.now() + secondsMax * nsPerSecond;
  while (!(await condition())) {
    if (clock.now() >= deadlineNs) return false;
    await sleep(clock, pollMs * nsPerMs);
  }
  return true;
}
