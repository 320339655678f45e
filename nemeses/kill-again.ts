/** Kills a node again and again while it recovers from a crash, each time later in its start. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';

/** A start may recover at once and then wait long for its peers, so these kills always come. */
const earlyKillsMs = [30, 100, 300, 900];
/** Further kills, as shares of the observed start: a JVM takes seconds to reach its files. */
const lateShares = [0.4, 0.65, 0.9];
/** The late kills together stay well within the time limit of a fault. */
const lateMsMax = 30_000;
const readyPollMs = 50;

/** The node must be dead, and is so again afterwards. Stops once a start was complete in time. */
export async function killDuringRecovery(
  cluster: Cluster,
  node: NodeId,
): Promise<{ readonly killsDuringStart: number }> {
  const { nodes, clock } = cluster;
  let killsDuringStart = 0;
  for (const killMs of [...earlyKillsMs, ...lateKillsMs(nodes.lastStartMs?.(node) ?? 0)]) {
    const start = { hasReturned: false };
    // The kill makes the start fail. A crash of the node itself is recorded as an unexpected exit.
    const starting = nodes.restart(node).then(
      () => void (start.hasReturned = true),
      () => {},
    );
    let isComplete: boolean;
    if (earlyKillsMs.includes(killMs)) {
      await sleep(clock, killMs * nsPerMs);
      isComplete = start.hasReturned;
    } else isComplete = await becomesReady(cluster, node, killMs);
    await nodes.kill(node);
    await starting;
    if (isComplete) break;
    killsDuringStart += 1;
  }
  return { killsDuringStart };
}

/** The times of the kills after the early ones. If not all fit, the latest that do are kept. */
export function lateKillsMs(startMs: number): number[] {
  const killsMs: number[] = [];
  let remainingMs = lateMsMax;
  for (const share of lateShares.toReversed()) {
    const killMs = Math.round(share * startMs);
    if (killMs <= earlyKillsMs.at(-1)! || killMs > remainingMs) continue;
    killsMs.unshift(killMs);
    remainingMs -= killMs;
  }
  return killsMs;
}

/** `restart` does not show this, because it waits only briefly for a slow or dependent node. */
async function becomesReady(
  { nodes, clock }: Cluster,
  node: NodeId,
  withinMs: number,
): Promise<boolean> {
  const deadlineNs = clock.now() + withinMs * nsPerMs;
  while (clock.now() < deadlineNs) {
    await sleep(clock, readyPollMs * nsPerMs);
    if (nodes.restarts?.().some((each) => each.node === node && each.readyNs !== undefined))
      return true;
  }
  return false;
}
