/**
 * hung-call: a call of a node to its disk does not return until the fault is healed. Unlike a
 * paused node, this one still runs its other threads, so it may keep a lead that it cannot use.
 *
 * Some servers exit when their disk stalls, which is a way to step down. Healing restarts them.
 */
import { z } from 'zod';
import {
  describeDiskCall,
  type DiskCall,
  diskCallName,
  diskCalls,
} from '../src/core/faults/crash-point.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { callFaultNemesis, callFaultsOf } from './call-fault.ts';
import { diskCallsOf } from './crash-point.ts';
import { nodeStates } from './node-states.ts';
import { powerLoss } from './power-loss.ts';
import { reachPoint } from './reach-point.ts';
import { switchField } from './schema/common.ts';

interface HoldFields {
  /** The target is whichever node of `order` makes the call first. */
  readonly onlyFirst?: boolean;
  /** The nodes to wait for, unless the call has been seen only on the others. */
  readonly preferred?: readonly NodeId[];
}

/** A server may notice how long a call has taken, and exit, only when that call returns. */
const afterReleaseMs = 200;

export const hungCall = callFaultNemesis<HoldFields>({
  family: 'hung-call',
  description: 'blocks a file system call, such as a sync, as a hung disk does',
  calls: diskCalls,

  async inject(cluster, targets, call, fault) {
    const faults = callFaultsOf(cluster);
    const among = fault.onlyFirst === true ? fault.order : targets;
    const candidates = await candidatesFor(cluster, call, among, fault.preferred ?? []);
    let first: NodeId | undefined;
    return reachPoint(cluster, candidates, fault, async (node) => {
      if (!(await faults.holdAt(node, call))) return undefined;
      first ??= node;
      if (first === node || fault.onlyFirst !== true) return { hungCall: describeDiskCall(call) };
      await faults.release(node);
      faults.forget('hold', node);
      return undefined;
    });
  },

  async heal(cluster) {
    const faults = callFaultsOf(cluster);
    const hung = faults.affected('hold');
    await Promise.all(hung.map((node) => faults.release(node)));
    if (hung.length > 0) await sleep(cluster.clock, afterReleaseMs * nsPerMs);
    for (const node of hung) faults.forget('hold', node);
    const after = await nodeStates(cluster, hung);
    if (Object.values(after).includes('dead')) return powerLoss.heal(cluster);
    return { outcome: 'installed', evidence: { after } };
  },

  fields: ({ node }) => ({
    onlyFirst: switchField('hits whichever node of `order` makes the call first'),
    preferred: z.array(node).optional().describe('the nodes to wait for, if they make the call'),
  }),
});

async function candidatesFor(
  cluster: Cluster,
  call: DiskCall,
  targets: readonly NodeId[],
  preferred: readonly NodeId[],
): Promise<readonly NodeId[]> {
  if (preferred.length === 0) return targets;
  const isMadeBy = async (nodes: readonly NodeId[]): Promise<boolean> =>
    ((await diskCallsOf(cluster, nodes)).get(diskCallName(call))?.count ?? 0) > 0;
  return (await isMadeBy(preferred)) || !(await isMadeBy(targets)) ? preferred : targets;
}
