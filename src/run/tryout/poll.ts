/** Repeats an attempt on the cluster's clock, so that it also works in virtual time. */
import { nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';
import type { ActiveRun } from '../phases/active-run.ts';

const pauseNs = 200 * nsPerMs;

/** Resolves to whether an attempt succeeded in time. Rejects if the run is interrupted. */
export async function succeedsWithin(
  { cluster: { clock }, signal }: ActiveRun,
  seconds: number,
  attempt: () => Promise<boolean>,
): Promise<boolean> {
  const deadlineNs = clock.now() + seconds * nsPerSecond;
  for (;;) {
    const hasSucceeded = await attempt();
    signal.throwIfAborted();
    if (hasSucceeded) return true;
    if (clock.now() >= deadlineNs) return false;
    await sleep(clock, pauseNs, signal);
  }
}
