/** Waits until the service has finished a request, including the work that follows its response. */
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import type { ExploreContext } from './context.ts';
import { orGiveUp } from './seams.ts';

const pollMs = 10;

/**
 * Waits for `quietMs` without a database statement. If the workload has `explore.settled`, the
 * user's test for finished background jobs, it then polls that and waits for silence again.
 * Resolves to false if `settled` does not return true within the context's `boundMs`.
 */
export async function awaitSettled(context: ExploreContext, quietMs: number): Promise<boolean> {
  const { clock, scheduler, requests, boundMs, signal } = context;
  await scheduler.awaitQuiet(quietMs, boundMs + quietMs);
  if (requests.isSettled === undefined) return true;
  const deadlineMs = clockMs(clock) + boundMs;
  while (!(await orGiveUp(requests.isSettled()))) {
    if (clockMs(clock) > deadlineMs) return false;
    await sleep(clock, pollMs * nsPerMs, signal);
  }
  await scheduler.awaitQuiet(quietMs, boundMs + quietMs);
  return true;
}
