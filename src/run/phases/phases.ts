/**
 * What happens between the start and the stop of a cluster: the run connects its clients, lets its
 * mode test the cluster, collects the last evidence and marks the history as complete. The phases
 * of a random run and of a sweep are in `under-faults.ts`.
 *
 * One `await` more or less can reorder a simulated run, and so change what a pinned seed finds.
 */
import { unlinkedRole } from '../../../checkers/availability/failover.ts';
import { notSettled } from '../../../checkers/availability/settlement.ts';
import type { DspError } from '../../core/errors.ts';
import { callsBlocked } from '../../core/model/blocked-calls.ts';
import { eventsMissed } from '../../core/model/system-events.ts';
import { isInterruption } from '../../core/model/time-limit.ts';
import { messagesCounted } from '../../core/seams/stdio.ts';
import { recordElections, watchLoopsAtEnd } from '../loops/in-run.ts';
import type { Mode } from '../modes/mode.ts';
import { type ActiveRun, openRun } from './active-run.ts';
import { recordAssertions } from './assertion-marks.ts';
import { listeningRoles } from './listening-roles.ts';
import { adviceFor, throwIfMisconfigured } from './never-settled.ts';
import type { RunContext } from './run-context.ts';
import { beginSetUp } from './set-up.ts';

/** Resolves when the last phase is over, or when an interrupted run has healed. */
export async function runPhases(context: RunContext, mode: Mode): Promise<void> {
  const { cluster, neverSettled, userCode } = context;
  const run = openRun(context, mode.running.clientSettings(context));
  await using interpreter = run.interpreter;
  using _workload = run.actions?.workload;
  beginSetUp(run);
  using assertions = recordAssertions(cluster.assertions, run);

  let deferredError: DspError | undefined;
  if (neverSettled === undefined) {
    using _elections = mode.running.controlsCluster ? undefined : recordElections(run);
    deferredError = (await mode.running.test(run)) ?? undefined;
    const watching = mode.running.controlsCluster ? undefined : watchLoopsAtEnd(run);
    if (watching !== undefined) await watching;
  } else {
    // Such a cluster gets no load. It is a finding, unless the user's status code is the cause.
    if (userCode !== undefined) {
      await throwIfMisconfigured(run, neverSettled, userCode.statusErrors);
      context.warn?.(adviceFor(neverSettled));
    }
    interpreter.note(notSettled, neverSettled);
  }

  // Record the last evidence: ports without links, blocked calls, and the nodes' assertions.
  const unlinkedRoles = listeningRoles(run);
  if (unlinkedRoles !== undefined)
    for (const [role, ports] of await unlinkedRoles)
      interpreter.note(unlinkedRole, { role, ports });
  if (cluster.blockedCalls && !cluster.lost.aborted) {
    const calls = await cluster.blockedCalls();
    if (calls.length > 0) interpreter.note(callsBlocked, { calls });
  }
  if (cluster.assertions?.remote && !cluster.lost.aborted) await cluster.assertions.remote.sync();
  markDone(run, assertions);
  if (deferredError !== undefined) throw deferredError;
}

/**
 * Writes what the watchers have buffered, and then the mark `done`, which completes the history.
 */
function markDone(run: ActiveRun, assertions: Disposable | undefined): void {
  const { cluster, interpreter, host, program, wire, signal } = run;
  host?.flush();
  run.events?.flush();
  for (const problem of run.recorder?.problems() ?? []) interpreter.note(eventsMissed, problem);
  if (cluster.messageCounts) interpreter.note(messagesCounted, cluster.messageCounts());
  program?.admission.flush();
  assertions?.[Symbol.dispose]();
  // If the runtime, the client program or the relay was lost, the history stays incomplete.
  const isLost = [cluster.lost, program?.failed, wire?.failed].some((loss) => loss?.aborted);
  if (!isLost) interpreter.markPhase('done', { interrupted: isInterruption(signal) });
}
