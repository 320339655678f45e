/**
 * Adds the trials of crash images to a cluster's sweep (ADR 48). They follow its final reads, on
 * the same nodes, because an image may hold their addresses and paths.
 */
import type { Plan } from '../../../core/model/plan.ts';
import { crashImages } from '../../../core/model/sweep.ts';
import { nsPerSecond } from '../../../core/time.ts';
import type { LiveRun, RunCluster } from '../../../run/live-run-input.ts';
import { memoryOf, type PendingImages } from '../../memory.ts';
import { OpenHistory } from '../../open-history.ts';
import { untriedStep } from '../../step-spec.ts';
import { accountOfImages } from './account.ts';
import { imageBudgets } from './budgets.ts';
import { ImageTrials } from './trials.ts';

export const withCrashImages =
  (runCluster: RunCluster): RunCluster =>
  (plan, resolved, runtime, run) => {
    if (run.branches === undefined || run.memoryKey === undefined)
      return runCluster(plan, resolved, runtime, run);
    const memory = memoryOf(run.memoryKey);
    const history = new OpenHistory(run.record);
    let isInterrupted = false;
    memory.setUpEntries = [];
    return runCluster(plan, resolved, runtime, {
      ...run,
      record(entry) {
        memory.setUpEntries?.push(entry);
        history.record(entry);
      },
      async afterPhases(stopWatching) {
        const pending = memory.pendingImages;
        memory.pendingImages = undefined;
        if (pending === undefined || !history.isAtEnd) return;
        stopWatching();
        await tryImages(pending, plan, run, history);
        isInterrupted = run.signal.aborted;
      },
    }).finally(() => history.complete(isInterrupted));
  };

async function tryImages(
  pending: PendingImages,
  plan: Plan,
  live: LiveRun,
  history: OpenHistory,
): Promise<void> {
  const { recorder, share, end } = pending;
  const { resolved, cluster, signal, warn } = recorder.run;
  const { depth, keepsGoing, timeLimitSeconds = Infinity } = resolved.sweep!;
  const deadlineNs = live.originNs + history.loadNs! + timeLimitSeconds * nsPerSecond;
  const mayContinue = (): boolean =>
    !signal.aborted && !live.endSteps?.aborted && cluster.clock.now() < deadlineNs;
  const hasFailed = history.hasProblem || !history.hasSettled;
  const trials = new ImageTrials(recorder, plan, live.branches!);
  const isDue = mayContinue() && (!hasFailed || keepsGoing || history.hasHandedOver);
  const why = isDue
    ? await trials.run(Math.ceil(imageBudgets[depth].trials * share), mayContinue)
    : undefined;

  const { steps, totals } = accountOfImages(recorder, trials.results);
  const noteUntried = (what: string, reason: string): void =>
    history.note('sweep-extended', {
      steps: [],
      notTried: [untriedStep(crashImages, what, reason)],
    });
  for (const step of steps) history.note('sweep-images', step);
  if (steps.length > 0 && plan.patterns)
    noteUntried(
      `${plan.patterns.length > 0 ? 'patterns' : 'rules'} after a crash image`,
      `--skip ${crashImages} crashes live, at fewer points`,
    );
  if (why === undefined || signal.aborted) history.note('sweep-points', { depth, ...totals });
  else {
    noteUntried('crash images', why);
    warn?.(`crash images cannot be used: ${why}`);
    recorder.knowledge.whyUnusable = why;
    recorder.knowledge.steps.clear();
    // A fresh cluster crashes live at the points, and counts them.
    if (end?.fallback) {
      const { handover, ...learned } = end.fallback;
      Object.assign(memoryOf(live.memoryKey), learned, { steps: [] });
      return history.note('sweep-handover', handover);
    }
  }
  if (end) history.note('sweep-points', end.totals);
}
