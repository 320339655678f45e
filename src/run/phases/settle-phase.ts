/** The settle phase: the cluster is left alone until its nodes have agreed for a while (ADR 14). */
import { notSettled } from '../../../checkers/availability/settlement.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { ActiveRun } from './active-run.ts';
import { waitForQuiet } from './settle.ts';

/** What happened since healing. */
interface Recovery {
  /** The end of the recovery bound, which also bounds this phase. */
  readonly deadlineNs: number;
  /** Whether any request got a response, even a refusal. */
  readonly isResponding: boolean;
  /** False after a sweep, whose last step has shown the recovery. */
  readonly hadRecoverPhase: boolean;
}

/**
 * Waits until the cluster has been settled for long enough. False if that cannot happen in time, if
 * no client works that could read, or if the run is interrupted.
 */
export async function settleAfterHealing(run: ActiveRun, recovery: Recovery): Promise<boolean> {
  const { plan, rules, resolved, cluster, interpreter, clients, observations, signal } = run;
  const { deadlineNs, isResponding, hadRecoverPhase } = recovery;
  const { recoveryBoundSeconds: boundSeconds, quietSeconds, concurrency: threads } = plan;
  const recovered = observations.threadsWithOk(threads);
  // A connection that could not be opened has no node in the history.
  const failedAt = Object.fromEntries(
    [...clients.lastNodes].filter(([thread]) => !recovered.has(thread)),
  );
  interpreter.markPhase('settle', {
    boundSeconds,
    quietSeconds,
    ...(hadRecoverPhase && {
      recoveredThreads: recovered.size,
      threads,
      ...(recovered.size < threads ? { failedAt } : {}),
    }),
  });

  // A status may be lost, so it is retried once the bound is near. Earlier, a retry would only make
  // each poll wait longer for a silent node.
  const retries = run.isVirtual || rules.statusRetries;
  const retryFromNs = retries ? deadlineNs - (boundSeconds * nsPerSecond) / 2 : Infinity;
  const quiet = { quietSeconds, deadlineNs, retryFromNs };
  const unsettled = await waitForQuiet(cluster, resolved.system, quiet, signal);
  if (unsettled !== undefined) interpreter.note(notSettled, unsettled);

  // A service that has sold out refuses every trial, and can still be read.
  const mayBeSoldOut = rules.alwaysInspects && resolved.workload.refusalsMayLast === true;
  const isReadable = recovered.size > 0 || (mayBeSoldOut && isResponding);
  return unsettled === undefined && isReadable && !signal.aborted;
}
