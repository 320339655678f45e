/**
 * After each step of a sweep (a run that tries one fault at a time), waits until every action works
 * again at every instance of the service. One client for each instance repeats a trial, which
 * performs each action once.
 *
 * The load may have used up what the service offers, such as seats or stock. Such a service is sold
 * out: it responds, but refuses. That counts as recovered.
 */
import type { RecoveryBaseline } from '../../../checkers/availability/baseline.ts';
import { isRefusal } from '../../../checkers/availability/error-classes.ts';
import { RecoveryProgress } from '../../../checkers/availability/recovery-progress.ts';
import { isSoldOut } from '../../../checkers/availability/sold-out.ts';
import { map } from '../../core/generator/transform.ts';
import type { Entry } from '../../core/history/entry.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { nsPerMs } from '../../core/time.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { drainBacklog } from '../../run/phases/drain.ts';
import { untilRestarted } from '../../run/phases/slow-starts.ts';
import { recoveryTrials } from '../../run/phases/trials.ts';
import type { StepRecovery } from '../../sweep/timings.ts';
import type { SweepKeys } from './keys.ts';
import { onFirstClients, until } from './load.ts';

/** A client must begin more trials than this before its refusals can end the wait as sold out. */
const trialsBeforeSoldOut = 3;

/**
 * Resolves to the recovery since `healedNs`, or to undefined if it failed.
 * `baseline` has what worked earlier, and so must work again. The trials avoid the retired `keys`.
 */
export async function awaitRecovery(
  run: ActiveRun,
  baseline: RecoveryBaseline,
  healedNs: number,
  shouldGiveUp: () => boolean,
  keys?: SweepKeys,
): Promise<StepRecovery | undefined> {
  const { plan, cluster, interpreter, listeners, history, signal } = run;
  const { clock, nodes } = cluster;

  // Wait until the nodes are back.
  await nodes.supervision?.restartCrashed();
  await untilRestarted(nodes, clock, signal);

  // Prepare the trials. Thread t uses instance t.
  const { concurrency: threads, recoveryBoundSeconds: boundSeconds } = plan;
  const clients = Math.min(threads, clientNodes(cluster.topology).length);
  const clientThreads = Array.from({ length: clients }, (_, thread) => thread);
  const progress = new RecoveryProgress(baseline, threads);
  // For each thread, the number of trials that it has begun.
  const trialCounts = clientThreads.map(() => 0);
  const areAllFailuresSoldOut = (): boolean => {
    const failures = clientThreads.flatMap((thread) => progress.failuresOf(thread));
    return (
      failures.length > 0 && failures.every(isRefusal) && isSoldOut(failures, { entries: history })
    );
  };
  // Further trials are pointless once the service is sold out.
  let endsEarly = false;
  const beginTrial = (thread: number) => {
    trialCounts[thread]! += 1;
    const haveAllTried = clientThreads.every(
      (each) => progress.isRecovered(each) || trialCounts[each]! > trialsBeforeSoldOut,
    );
    endsEarly ||= haveAllTried && areAllFailuresSoldOut();
    return keys ? onLiveKey(run.trials('recover'), keys) : run.trials('recover');
  };

  // Run the trials between two marks, from which the checkers judge the recovery.
  const listener = (entry: Entry): void => progress.note(entry);
  // The flags tell the checker to judge each kind of action, and to accept a sold-out service.
  const mark = { boundSeconds, threads, clients, trials: true, refusalsMayLast: true };
  interpreter.note('sweep-recover', mark);
  listeners.add(listener);
  const attempts = onFirstClients(clients, recoveryTrials(run, beginTrial, progress, clock));
  await interpreter.interpret(
    until(() => endsEarly || shouldGiveUp(), attempts),
    signal,
  );
  const unrecovered = clientThreads.filter((thread) => !progress.isRecovered(thread));
  const hasRecovered = unrecovered.length === 0 || endsEarly || areAllFailuresSoldOut();
  // The service may only be busy with requests that clients have abandoned, so give it time for
  // them. The sweep ends in any case, but the checker can then tell saturation from an outage.
  if (!hasRecovered && !shouldGiveUp()) await drainBacklog(run, progress, beginTrial);
  listeners.delete(listener);
  // Without the closing mark, attempts that were cut short are not judged.
  if (signal.aborted || shouldGiveUp()) return undefined;
  const nodesOfFailedThreads = Object.fromEntries(
    unrecovered.map((thread) => [thread, run.clients.lastNodes.get(thread)]),
  );
  interpreter.note('sweep-recovered', { threads, failedAt: nodesOfFailedThreads });
  const tookMs = Math.round((clock.now() - healedNs) / nsPerMs);
  const last = run.clients.lastNodes.get(trialCounts.indexOf(Math.max(...trialCounts)));
  return hasRecovered ? { seconds: tookMs / 1000, nodes: last ? [last] : [] } : undefined;
}

const onLiveKey = (trial: Generator, keys: SweepKeys): Generator =>
  map((operation) => ({ ...operation, key: keys.live(operation.key!) }), trial);
