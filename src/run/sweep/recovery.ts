/** Waits after a step until every action works at every instance, by the rules of `recover`. */
import { isRefusal } from '../../../checkers/availability/answers.ts';
import type { Baseline } from '../../../checkers/availability/baseline.ts';
import { RecoveryProgress } from '../../../checkers/availability/recovery-progress.ts';
import { isSoldOut } from '../../../checkers/availability/sold-out.ts';
import type { Entry } from '../../core/history/entry.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { drainBacklog } from '../phases/drain.ts';
import { untilRestarted } from '../phases/slow-starts.ts';
import { recoveryTrials } from '../phases/trials.ts';
import { onFirstClients, until } from './load.ts';

/** Resolves to the seconds since `healedNs`, or to undefined without a recovery. */
export async function awaitRecovery(
  run: ActiveRun,
  baseline: Baseline,
  healedNs: number,
  shouldGiveUp: () => boolean,
): Promise<number | undefined> {
  const { plan, cluster, interpreter, listeners, history, signal } = run;
  const { clock, nodes } = cluster;
  await nodes.supervision?.restartCrashed();
  await untilRestarted(nodes, clock, signal);

  const { concurrency: threads, recoveryBoundSeconds: boundSeconds } = plan;
  const clients = Math.min(threads, clientNodes(cluster.topology).length);
  const trying = Array.from({ length: clients }, (_, thread) => thread);
  const progress = new RecoveryProgress(baseline, threads);
  const trials = trying.map(() => 0);
  const hasSoldOut = (): boolean => {
    const failures = trying.flatMap((thread) => progress.failuresOf(thread));
    return (
      failures.length > 0 && failures.every(isRefusal) && isSoldOut(failures, { entries: history })
    );
  };
  let isSpent = false;
  const trialOf = (thread: number) => {
    trials[thread]! += 1;
    const haveAllTried = trying.every((each) => progress.isRecovered(each) || trials[each]! > 3);
    isSpent ||= haveAllTried && hasSoldOut();
    return run.trials('recover');
  };
  const listener = (entry: Entry): void => progress.note(entry);
  const mark = { boundSeconds, threads, clients, trials: true, refusalsMayLast: true };
  interpreter.note('sweep-recover', mark);
  listeners.add(listener);
  const attempts = onFirstClients(clients, recoveryTrials(run, trialOf, progress, clock));
  await interpreter.interpret(
    until(() => isSpent || shouldGiveUp(), attempts),
    signal,
  );
  const waiting = trying.filter((thread) => !progress.isRecovered(thread));
  const hasRecovered = waiting.length === 0 || isSpent || hasSoldOut();
  if (!hasRecovered && !shouldGiveUp()) await drainBacklog(run, progress, trialOf);
  listeners.delete(listener);
  // Without the closing mark, attempts that were cut short are not judged.
  if (signal.aborted || shouldGiveUp()) return undefined;
  const failedAt = Object.fromEntries(waiting.map((at) => [at, run.clients.lastNodes.get(at)]));
  interpreter.note('sweep-recovered', { threads, failedAt });
  const tookMs = Math.round((clock.now() - healedNs) / nsPerMs);
  return hasRecovered ? (tookMs * nsPerMs) / nsPerSecond : undefined;
}
