/** Connects a running sweep to the survey of its points, and to the queue of their steps. */
import { diskCallsOf } from '../../../../nemeses/crash-point.ts';
import { isReplicated } from '../../../../nemeses/roles.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { SweepMarks } from '../../../core/model/sweep.ts';
import type { Cluster } from '../../../core/seams/runtime.ts';
import type { ClusterShare } from '../../planner/share.ts';
import type { StepControls } from '../../controls.ts';
import { runTrigger } from '../triggers.ts';
import {
  selectRunnable,
  type SweptCluster,
  untriedStep,
  type UntriedSteps,
} from '../../planner/plan-steps.ts';
import type { ClusterStep, PointStep } from '../../planner/step.ts';
import { budgetOfShard, budgetOfSweep, originOf } from './budgets.ts';
import { type PointCandidate, candidatesOf } from './candidates.ts';
import { withoutLateHolds } from './late-lines.ts';
import { triggerOfStep } from './occasions.ts';
import { type PointOutcome, PointQueue } from './queue.ts';
import { type CallCounts, type SurveyPeriod, periodOf, PointSurvey } from './survey.ts';
import type { TriedStates } from './tried-states.ts';

/** What a cluster passes on to the one that replaces it. */
export interface PointKnowledge {
  readonly survey: PointSurvey;
  readonly queue: PointQueue;
  readonly states: TriedStates;
  /** The latest count of each call that any cluster has made. */
  readonly counts: CallCounts;
  /** That of the next step, if it has been chosen. */
  readonly candidate: PointCandidate | undefined;
}

export class LearnedPoints {
  readonly #cluster: Cluster;
  readonly #controls: StepControls;
  readonly #share: ClusterShare | undefined;
  readonly #queue: PointQueue;
  readonly #survey: PointSurvey;
  readonly #earlier: PointKnowledge | undefined;
  /** Of the step that has just run, if it was one of the queue. */
  #outcome: PointOutcome | undefined;
  #current: { readonly candidate: PointCandidate; readonly seconds: () => number } | undefined;

  constructor(
    cluster: Cluster,
    controls: StepControls,
    share?: ClusterShare,
    earlier?: PointKnowledge,
  ) {
    this.#cluster = cluster;
    this.#controls = controls;
    this.#share = share;
    const budgetOf = share ? budgetOfShard : budgetOfSweep;
    this.#earlier = earlier;
    if (earlier) controls.triedStates = earlier.states;
    this.#survey = earlier?.survey ?? new PointSurvey(new Map());
    this.#queue =
      earlier?.queue ?? new PointQueue(controls.environment.depth, controls.triedStates, budgetOf);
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
    this.#survey.restart(await this.#counts());
    await load();
    await this.#note({ kind: 'calm', seconds: surgeSeconds });
    this.#begin(this.#earlier?.candidate);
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
    this.#outcome = undefined;
    if (this.#current?.candidate.step !== step) return;
    const { missed, states } = this.#controls.record;
    const { candidate, seconds } = this.#current;
    this.#outcome = { isReached: missed === undefined, states, seconds: seconds() };
    this.#queue.done(candidate, this.#outcome);
  }

  /** With `isForFreshCluster`, the step before it has broken this one. */
  async nextStep(swept: SweptCluster, isForFreshCluster: boolean): Promise<PointStep | undefined> {
    const failure = isForFreshCluster ? this.#outcome : undefined;
    const rest = failure && this.#queue.failed(this.#current!.candidate, failure);
    const candidate = rest ?? this.#queue.next((await this.#candidates(swept)).runnable);
    this.#begin(candidate);
    return candidate?.step;
  }

  #begin(candidate: PointCandidate | undefined): void {
    this.#current = candidate && { candidate, seconds: this.#controls.stopwatch() };
    this.#outcome = undefined;
  }

  async handOver(): Promise<PointKnowledge> {
    const { environment, triedStates: states } = this.#controls;
    states.update(await environment.pointStates());
    states.keepSamples();
    const counts = await this.#countsOfAllClusters();
    return {
      survey: this.#survey,
      queue: this.#queue,
      states,
      counts,
      candidate: this.#current?.candidate,
    };
  }

  async #countsOfAllClusters(): Promise<CallCounts> {
    return new Map([...(this.#earlier?.counts ?? []), ...(await this.#counts())]);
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
      ({ step }) => this.#share?.hasPointsOf(originOf(step)) ?? true,
    );
    const { possible, lateHolds } = withoutLateHolds(all, await this.#countsOfAllClusters());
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
