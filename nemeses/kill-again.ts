/** Kills a node again and again while it recovers from a crash, each time later in its start. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';

/** How long each start may run. The length of a recovery is unknown, so the times grow fast. */
const startsMs = [30, 100, 300, 900];

/** The node must be dead, and is so again afterwards. Stops once a start was complete in time. */
export async function killDuringRecovery(
  { nodes, clock }: Cluster,
  node: NodeId,
): Promise<{ readonly killsDuringStart: number }> {
  let killsDuringStart = 0;
  for (const startMs of startsMs) {
    const start = { isComplete: false };
    // The kill makes the start fail. A crash of the node itself is recorded as an unexpected exit.
    const starting = nodes.restart(node).then(
      () => void (start.isComplete = true),
      () => {},
    );
    await sleep(clock, startMs * nsPerMs);
    const { isComplete } = start;
    await nodes.kill(node);
    await starting;
    if (isComplete) break;
    killsDuringStart += 1;
  }
  return { killsDuringStart };
}
