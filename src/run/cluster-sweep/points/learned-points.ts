/** Connects a running sweep to the survey of its points, and to the queue of their steps. */
import { diskCallsOf } from '../../../../nemeses/crash-point.ts';
import { isReplicated } from '../../../../nemeses/roles.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { SweepMarks } from '../../../core/model/sweep.ts';
import type { Cluster } from '../../../core/seams/runtime.ts';
import type { ClusterShare } from '../../shards/cluster-share.ts';
import type { StepControls } from '../controls.ts';
import { runTrigger } from '../scripts/triggers.ts';
import {
  selectRunnable,
  type SweptCluster,
  untriedStep,
  type UntriedSteps,
} from '../steps/plan-steps.ts';
import type { ClusterStep, PointStep } from '../steps/step.ts';
import { budgetOfShard, budgetOfSweep } from './budgets.ts';
import { type PointCandidate, candidatesOf } from './candidates.ts';
import { withoutLateHolds } from './late-lines.ts';
import { triggerOfStep } from './occasions.ts';
import { PointQueue } from './queue.ts';
import { type CallCounts, type SurveyPeriod, periodOf, PointSurvey } from './survey.ts';

export class LearnedPoints {
  readonly #cluster: Cluster;
  readonly #controls: StepControls;
  readonly #share: ClusterShare | undefined;
  readonly #queue: PointQueue;
  #survey = new PointSurvey(new Map());
  #current: { readonly candidate: PointCandidate; readonly seconds: () => number } | undefined;

  constructor(cluster: Cluster, controls: StepControls, share?: ClusterShare) {
    this.#cluster = cluster;
    this.#controls = controls;
    this.#share = share;
    const budgetOf = share ? budgetOfShard : budgetOfSweep;
    this.#queue = new PointQueue(controls.environment.depth, controls.triedStates, budgetOf);
    controls.onSurge = async (seconds) => {
      await this.#note({ kind: 'surge', seconds });
      // A shard has had fewer steps in which to meet a rare compaction by chance.
      return share !== undefined || this.#survey.hasUnexplainedChanges;
    };
    // The recovery from an interrupted recovery is not followed further, or there would be no end.
    controls.onRecovery = (crash) =>
      this.#note(
        crash.state && crash.occasion !== 'start' ? { kind: 'recovery', crash } : { kind: 'other' },
      );
  }

  /** Resolves with whether the nodes have changed their disks. */
  async watchCalm(load: () => Promise<void>, surgeSeconds: number): Promise<boolean> {
    this.#survey = new PointSurvey(await this.#counts());
    await load();
    await this.#note({ kind: 'calm', seconds: surgeSeconds });
    return this.#survey.hasChangesUnderLoad;
  }

  /**
   * Runs a task or a catch-up, and credits its new calls to it. Where it can run twice, they must
   * recur, which those of a server's timers rarely do.
   */
  async watchTrigger(step: ClusterStep): Promise<void> {
    const trigger = await triggerOfStep(this.#controls, step);
    const newCalls = async (): Promise<CallCounts> => {
      const before = await this.#counts(trigger.nodes);
      await runTrigger(trigger);
      return this.#survey.newCalls(before, await this.#counts(trigger.nodes));
    };
    const first = await newCalls();
    const second = trigger.mayRepeat && first.size > 0 ? await newCalls() : first;
    this.#survey.credit(new Map([...second].filter(([name]) => first.has(name))), step);
  }

  async afterStep(step: ClusterStep): Promise<void> {
    await this.#note(periodOf(step));
    if (this.#current?.candidate.step !== step) return;
    const { missed, states } = this.#controls.record;
    const { candidate, seconds } = this.#current;
    this.#queue.done(candidate, { isReached: missed === undefined, states, seconds: seconds() });
  }

  async nextStep(swept: SweptCluster): Promise<PointStep | undefined> {
    const candidate = this.#queue.next((await this.#candidates(swept)).runnable);
    this.#current = candidate && { candidate, seconds: this.#controls.stopwatch() };
    return candidate?.step;
  }

  async summary(
    swept: SweptCluster,
  ): Promise<{ totals: SweepMarks['sweep-points']; notTried: UntriedSteps }> {
    const { runnable, notTried } = await this.#candidates(swept);
    const mapped = untriedStep(
      'mapped-writes',
      'crash points of writes through mmap',
      'the disk sees them only when they are synced',
    );
    return { totals: this.#queue.totals(runnable), notTried: [...notTried, mapped] };
  }

  async #candidates(
    swept: SweptCluster,
  ): Promise<{ runnable: PointCandidate[]; notTried: UntriedSteps }> {
    const { environment, triedStates } = this.#controls;
    triedStates.update(await environment.pointStates());
    const hasReplicas = environment.faultRoles.some(isReplicated);
    const all = candidatesOf(this.#survey.reachableCalls(), hasReplicas).filter(
      ({ step }) => this.#share?.owns(step) ?? true,
    );
    const { possible, lateHolds } = withoutLateHolds(all, await this.#counts());
    const { steps, notTried } = selectRunnable(
      possible.map(({ step }) => step),
      swept,
    );
    const runnable = new Set(steps);
    return {
      runnable: all.filter(({ step }) => runnable.has(step)),
      notTried: [...notTried, ...lateHolds],
    };
  }

  async #note(period: SurveyPeriod): Promise<void> {
    this.#survey.note(await this.#counts(), period);
  }

  #counts(nodes: readonly NodeId[] = this.#controls.environment.faultNodes): Promise<CallCounts> {
    return diskCallsOf(this.#cluster, nodes);
  }
}
