/**
 * Adds the control of power losses and the trials of crash images to a cluster's sweep (ADR 48).
 * They follow its final reads, on the same nodes, because an image may hold their addresses and
 * paths.
 */
import { nemesisProcess } from '../../../core/history/entry.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { crashImages } from '../../../core/model/sweep.ts';
import { nsPerSecond } from '../../../core/time.ts';
import type { LiveRun, RunCluster } from '../../../run/live-run-input.ts';
import { outsideState, promisesPowerLoss } from '../../../run/promises/outside-state.ts';
import { memoryOf, type PendingImages } from '../../memory.ts';
import { OpenHistory } from '../../open-history.ts';
import { untriedStep, type UntriedSteps } from '../../step-spec.ts';
import { pointNameOf } from '../points/point-names.ts';
import { accountOfImages } from './account.ts';
import { imageBudgets } from './budgets.ts';
import { runOutsideControl } from './outside-control.ts';
import type { ImageRecorder } from './recorder.ts';
import { ImageTrials } from './trials.ts';

const powerLosses = new Set<unknown>(['power-loss', 'crash-point'].map(nemesisProcess));

export const withCrashImages =
  (runCluster: RunCluster): RunCluster =>
  (plan, resolved, runtime, run) => {
    if (run.branches === undefined || run.memoryKey === undefined)
      return runCluster(plan, resolved, runtime, run);
    const memory = memoryOf(run.memoryKey);
    const history = new OpenHistory(run.record);
    let isInterrupted = false;
    let hasLostPower = false;
    memory.setUpEntries = [];
    return runCluster(plan, resolved, runtime, {
      ...run,
      record(entry) {
        memory.setUpEntries?.push(entry);
        hasLostPower ||= powerLosses.has(entry.process);
        history.record(entry);
      },
      async afterPhases(stopWatching) {
        const { recorder, pendingImages: pending } = memory;
        memory.recorder = undefined;
        memory.pendingImages = undefined;
        if (recorder === undefined || !history.isAtEnd || !(hasLostPower || pending)) return;
        stopWatching();
        const outside = await findOutsideState(recorder, plan, run, history);
        if (pending) await tryImages(pending, plan, run, history, outside);
        isInterrupted = run.signal.aborted;
      },
    }).finally(() => history.complete(isInterrupted));
  };

/** Resolves with the evidence, if the nodes keep data where no power loss reaches it. */
async function findOutsideState(
  recorder: ImageRecorder,
  plan: Plan,
  live: LiveRun,
  history: OpenHistory,
): Promise<string | undefined> {
  const { resolved, cluster, interpreter, signal } = recorder.run;
  const hasFailed = history.hasProblem && !resolved.sweep!.keepsGoing && !history.hasHandedOver;
  const isDue = promisesPowerLoss(plan) && history.hasSettled && !hasFailed;
  if (!isDue || !cluster.disks?.crashPoints?.images || signal.aborted || live.endSteps?.aborted)
    return undefined;
  interpreter.showStep({ name: outsideState });
  const result = await runOutsideControl(recorder, live.branches!.newFolder());
  if (result.outcome === 'lost' || signal.aborted) return undefined;
  const { outcome, why } = result;
  noteUntried(
    history,
    outcome === 'survived'
      ? untriedStep(outsideState, 'power losses of the data outside the disks', why)
      : untriedStep('outside-control', 'whether data is kept outside the disks', why),
  );
  return outcome === 'survived' ? why : undefined;
}

const noteUntried = (history: OpenHistory, step: UntriedSteps[number]): void =>
  history.note('sweep-extended', { steps: [], notTried: [step] });

/** `whyUnusable` is given if it is known already that images prove nothing. */
async function tryImages(
  pending: PendingImages,
  plan: Plan,
  live: LiveRun,
  history: OpenHistory,
  whyUnusable: string | undefined,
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
    ? (whyUnusable ??
      (await trials.run(Math.ceil(imageBudgets[depth].trials * share), mayContinue)))
    : undefined;

  const { steps, totals } = accountOfImages(recorder, trials.results);
  const noteGap = (what: string, reason: string): void =>
    noteUntried(history, untriedStep(crashImages, what, reason));
  for (const step of steps) history.note('sweep-images', step);
  if (trials.unconfirmed) {
    const { image, absent } = trials.unconfirmed;
    const seen = `an image of ${pointNameOf(image.fault).id} failed without ${absent.join(', ')}, but not with all nodes`;
    noteGap('a start of only a majority after a power loss', seen);
    warn?.(seen);
  }
  if (steps.length > 0 && plan.patterns)
    noteGap(
      `${plan.patterns.length > 0 ? 'patterns' : 'rules'} after a crash image`,
      `--skip ${crashImages} crashes live, at fewer points`,
    );
  if (why === undefined || signal.aborted) history.note('sweep-points', { depth, ...totals });
  else {
    noteGap('crash images', why);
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
