/**
 * membership: nodes leave the cluster, and join it again later.
 *
 * A node is asked to leave, so that it can notify the others, and is then stopped. Healing restarts
 * it on its old disk. For systems that offer the call `leave-cluster`.
 */
import { messageOf } from '../src/core/errors.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { LeaveCall, Session } from '../src/core/seams/system.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { nodeFaultNemesis } from './node-fault.ts';

/** How long a node may take to respond to the request to leave. */
const leaveMsMax = 2000;

export const membership = nodeFaultNemesis({
  family: 'membership',
  description: 'makes nodes leave the cluster and stops them; later they join again',
  needs: ['nodes.kill'],
  needsCalls: ['leave-cluster'],
  stateAfter: 'dead',
  prefers: ({ servesClients }) => servesClients,
  async apply(cluster, node) {
    const leave = await leaveCluster(cluster, node).catch(messageOf);
    await cluster.nodes.kill(node);
    return { leave };
  },
  undo: (nodes, node) => nodes.restart(node),
});

/** Asks the node to leave, and returns the outcome. The caller stops the node in any case. */
async function leaveCluster(cluster: Cluster, node: NodeId): Promise<string> {
  const ended = new AbortController();
  const tooLate = sleep(cluster.clock, leaveMsMax * nsPerMs, ended.signal);
  try {
    return await Promise.race([
      callLeave(cluster, node, ended.signal).then(() => 'answered'),
      tooLate.then(() => `no response in ${leaveMsMax} ms`),
    ]);
  } finally {
    ended.abort();
  }
}

async function callLeave(cluster: Cluster, node: NodeId, signal: AbortSignal): Promise<void> {
  const client = { client: 'nemesis:membership', node, options: {} };
  const session = (await cluster.connect(client)) as Session<LeaveCall>;
  try {
    await session['leave-cluster'](signal);
  } finally {
    await session.close?.();
  }
}
