/**
 * Distinguishes a service that is stuck from one that is only saturated by requests that dsp's
 * clients have abandoned. When recovery fails with timeouts, all clients stop. One client for each
 * node then retries slowly, for as long as the estimated backlog (`backlog.ts`) needs to drain.
 */
import { isAbandoned } from '../../../checkers/availability/error-classes.ts';
import { draining } from '../../../checkers/availability/recovery-phase.ts';
import type { RecoveryProgress } from '../../../checkers/availability/recovery-progress.ts';
import { onThreads } from '../../core/generator/on-threads.ts';
import { untilCompletion } from '../../core/generator/until.ts';
import { drainSecondsMax } from '../../core/model/plan.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';
import type { ActiveRun } from './active-run.ts';

/** The drain may take this many times the estimate, which assumes the fastest response seen. */
const estimateFactor = 2;
/** The pause between attempts, in operation timeouts. It keeps them from adding to the backlog. */
const pauseFactor = 3;

/**
 * Retries the trial (one operation of each kind) of one client per node, until it works or the time
 * is up. It returns nothing: the attempts are in the history, and update `progress`.
 */
export async function drainBacklog(
  { plan, cluster: { clock }, clients, interpreter, observations, signal }: ActiveRun,
  progress: RecoveryProgress,
  trialOf: (thread: number) => Generator,
): Promise<void> {
  const timeoutNs = plan.operationTimeoutMs * nsPerMs;
  const { workNs } = observations.backlog;
  // The threads whose recovery failed with an abandoned request, each with its node.
  const waiting = [...clients.lastNodes].filter(([thread]) =>
    progress.failuresOf(thread).some(isAbandoned),
  );
  // A backlog that is shorter than the timeout explains no timeout.
  if (waiting.length === 0 || workNs < timeoutNs || signal.aborted) return;
  const onePerNode = [...new Map(waiting.map(([thread, node]) => [node, thread])).values()];
  interpreter.note(draining, { threads: onePerNode });
  const deadlineNs = clock.now() + Math.min(estimateFactor * workNs, drainSecondsMax * nsPerSecond);
  for (const thread of onePerNode) {
    do {
      const pauseNs = Math.max(0, Math.min(pauseFactor * timeoutNs, deadlineNs - clock.now()));
      await sleep(clock, pauseNs, signal).catch(() => {});
      const trial = untilCompletion(isAbandoned, trialOf(thread));
      await interpreter.interpret(
        onThreads((id) => id === thread, trial, 'client'),
        signal,
      );
    } while (!progress.isRecovered(thread) && clock.now() < deadlineNs && !signal.aborted);
    if (!progress.isRecovered(thread)) return;
  }
}
