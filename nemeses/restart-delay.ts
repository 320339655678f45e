/** A kill with `restartDelayMs` restarts its nodes that much later than other dead nodes. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { Nodes } from '../src/core/seams/runtime.ts';
import { type Clock, nsPerMs, sleep } from '../src/core/time.ts';

/** A cluster may be narrowed to some roles for each call, but it keeps its clock. */
const delaysMs = new WeakMap<Clock, Map<NodeId, number>>();

export function noteRestartDelay(clock: Clock, node: NodeId, delayMs: number | undefined): void {
  if (delayMs === undefined) return;
  delaysMs.set(clock, new Map(delaysMs.get(clock)).set(node, delayMs));
}

export function restartAfterDelay(nodes: Nodes, node: NodeId, clock: Clock): Promise<void> {
  const delayMs = delaysMs.get(clock)?.get(node);
  if (delayMs === undefined) return nodes.restart(node);
  delaysMs.get(clock)!.delete(node);
  return sleep(clock, delayMs * nsPerMs).then(async () => {
    // The end of the load heals every fault, and may have come first.
    if ((await nodes.state(node)) === 'dead') await nodes.restart(node);
  });
}
