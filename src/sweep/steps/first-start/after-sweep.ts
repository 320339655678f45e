/**
 * Adds the steps of the first start to a cluster's sweep.
 *
 * A cluster cannot go back to its first start: its jobs have run, its members know each other, and
 * its history has writes. So each crash gets a new cluster, after the run's own has stopped. Only
 * the results enter the history, as marks before `done`.
 */
import type { Plan } from '../../../core/model/plan.ts';
import { usesEnv } from '../../../core/model/roles.ts';
import type { Cluster, Runtime } from '../../../core/seams/runtime.ts';
import { nsPerMs, nsPerSecond } from '../../../core/time.ts';
import type { Interpreter } from '../../../run/interpreter/interpreter.ts';
import type { LiveRun, RunCluster } from '../../../run/live-run-input.ts';
import type { ResolvedPlan } from '../../../run/plan/resolved-plan.ts';
import { sweepsCluster } from '../../../run/plan/sweep-settings.ts';
import { firstStart, namesFirstStart } from '../../../run/sweeps/first-start-marks.ts';
import { clusterCatalogue } from '../../cluster/catalogue.ts';
import { OpenHistory } from '../../open-history.ts';
import { shareOf } from '../../planner/share.ts';
import { runFirstStartSteps } from './steps.ts';

/** The run's own start may include the build of an image. */
const formingMsMax = 60_000;

/** Adds the steps of the first start to `runCluster`, if the plan has any. */
export const withFirstStarts =
  (runCluster: RunCluster): RunCluster =>
  (plan, resolved, runtime, run) => {
    const { sweep, workload, system } = resolved;
    const isSelected = sweep !== undefined && (sweep.only?.some(namesFirstStart) ?? true);
    const applies = isSelected && sweepsCluster(workload) && !runtime.isVirtual && !usesEnv(system);
    const isOwn = applies && (shareOf(clusterCatalogue, plan, resolved)?.hasFirstStart ?? true);
    return isOwn
      ? sweepAndCrash(runCluster, plan, resolved, runtime, run)
      : runCluster(plan, resolved, runtime, run);
  };

async function sweepAndCrash(
  runCluster: RunCluster,
  plan: Plan,
  resolved: ResolvedPlan,
  runtime: Runtime,
  run: LiveRun,
): Promise<void> {
  const history = new OpenHistory(run.record);
  const started: { interpreter?: Interpreter; cluster?: Cluster } = {};
  let isInterrupted = false;
  try {
    await runCluster(plan, resolved, runtime, {
      ...run,
      record: (entry) => history.record(entry),
      onStart(interpreter, cluster) {
        Object.assign(started, { interpreter, cluster });
        run.onStart(interpreter, cluster);
      },
    });
    const { loadNs, hasProblem, hasSettled } = history;
    if (loadNs === undefined || !history.isAtEnd || run.signal.aborted) return;
    // They run once, after the sweep's last cluster.
    if (history.hasHandedOver || (await run.job?.take(firstStart)) === false) return;
    const { keepsGoing, timeLimitSeconds = Infinity } = resolved.sweep!;
    await runFirstStartSteps({
      plan,
      resolved,
      runtime,
      run,
      runCluster,
      cluster: started.cluster!,
      formingMs: Math.min(loadNs / nsPerMs, formingMsMax),
      deadlineNs: run.originNs + loadNs + timeLimitSeconds * nsPerSecond,
      hasFailed: !keepsGoing && (hasProblem || !hasSettled),
      note: (name, value) => history.note(name, value),
      showStep: (id) => started.interpreter!.showStep({ name: id }),
    });
    isInterrupted = run.signal.aborted;
  } finally {
    history.complete(isInterrupted);
  }
}
