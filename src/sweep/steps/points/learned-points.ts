/** Connects a running sweep to the survey of its points, and to the queue of their steps. */
import { diskCallsOf } from '../../../../nemeses/crash-point.ts';
import { isReplicated } from '../../../../nemeses/roles.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { SweepMarks } from '../../../core/model/sweep.ts';
import type { Cluster } from '../../../core/seams/runtime.ts';
import type { StepControls } from '../../controls.ts';
import type { PointLearner } from '../../host.ts';
import { selectRunnable } from '../../planner/obstacles.ts';
import type { PointShare } from '../../planner/share.ts';
import type { SweptSystem } from '../../planner/system.ts';
import { untriedStep, type StepSpec, type UntriedSteps } from '../../step-spec.ts';
import type { Step } from '../../step.ts';
import { runTrigger } from '../triggers.ts';
import { besideImages } from './beside-images.ts';
import { budgetOfShard, budgetOfSweep, originOf, shareBesideImages } from './budgets.ts';
import { candidatesOf, type PointCandidate } from './candidates.ts';
import { withoutLateHolds } from './late-lines.ts';
import { triggerOfStep } from './occasions.ts';
import type { PointFault, PointSource } from './point-fault.ts';
import { PointQueue, type PointOutcome } from './queue.ts';
import { stepAtPoint } from './scripts.ts';
import { PointSurvey, type CallCounts, type SurveyPeriod } from './survey.ts';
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

export class LearnedPoints implements PointLearner {
  readonly #cluster: Cluster;
  readonly #controls: StepControls;
  readonly #share: PointShare | undefined;
  /** The ids of the steps that crash images cover. */
  readonly #imaged: ReadonlySet<string>;
  readonly #queue: PointQueue;
  readonly #survey: PointSurvey;
  readonly #earlier: PointKnowledge | undefined;
  /** Of the step that has just run, if it was one of the queue. */
  #outcome: PointOutcome | undefined;
  #isFirstRoundOver = false;
  #current: PointCandidate | undefined;

  constructor(
    cluster: Cluster,
    controls: StepControls,
    imaged: ReadonlySet<string>,
    share?: PointShare,
    earlier?: PointKnowledge,
  ) {
    this.#cluster = cluster;
    this.#controls = controls;
    this.#share = share;
    this.#imaged = imaged;
    const budgetOf: typeof budgetOfSweep = (steps, depth) =>
      (share ? budgetOfShard : budgetOfSweep)(steps, depth) *
      (imaged.size > 0 ? shareBesideImages : 1);
    this.#earlier = earlier;
    if (earlier) controls.triedStates = earlier.states;
    this.#survey = earlier?.survey ?? new PointSurvey(new Map());
    this.#queue =
      earlier?.queue ?? new PointQueue(controls.environment.depth, controls.triedStates, budgetOf);
  }

  async noteSurge(seconds: number): Promise<boolean> {
    await this.#note({ kind: 'surge', seconds });
    // A shard has had fewer steps in which to meet a rare compaction by chance.
    return this.#share !== undefined || this.#survey.hasUnexplainedChanges;
  }

  /** The recovery from an interrupted recovery is not followed, or there would be no end. */
  noteRecovery(crash: PointFault): Promise<void> {
    return this.#note(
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
  async watchTrigger(step: PointSource): Promise<void> {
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

  async afterStep(step: StepSpec): Promise<void> {
    await this.#note({ kind: step.occasion ?? 'other' });
    this.#outcome = undefined;
    if (step.point === undefined || this.#current?.step !== step.point) return;
    const { missed, states } = this.#controls.record;
    this.#outcome = {
      isReached: missed === undefined,
      states,
      slowness: this.#controls.timings.slowness,
    };
    this.#queue.done(this.#current, this.#outcome);
  }

  /** With `isForFreshCluster`, the step before it has broken this one. */
  async nextStep(
    swept: SweptSystem,
    {
      isFirstRound,
      isForFreshCluster,
      awaitsImages,
    }: Record<'isFirstRound' | 'isForFreshCluster' | 'awaitsImages', boolean>,
  ): Promise<Step | undefined> {
    if (isFirstRound && this.#isFirstRoundOver) return undefined;
    const failure = isForFreshCluster ? this.#outcome : undefined;
    const rest = failure && this.#queue.failed(this.#current!, failure);
    const candidate = rest ?? (await this.#nextCandidate(swept, isFirstRound, awaitsImages));
    this.#isFirstRoundOver ||= candidate === undefined;
    this.#begin(candidate);
    return candidate && stepAtPoint(candidate.step);
  }

  async #nextCandidate(
    swept: SweptSystem,
    isFirstRound: boolean,
    awaitsImages: boolean,
  ): Promise<PointCandidate | undefined> {
    const { runnable } = await this.#candidates(swept);
    // Later recordings will cover most of the crashes that are still among these.
    const skipsCrashes = isFirstRound && (awaitsImages || this.#imaged.size > 0);
    const due = runnable.filter(({ step }) => !skipsCrashes || step.way !== 'crash');
    const isPromised = this.#controls.environment.promises.survives?.includes('io-error');
    const owed = isPromised ? this.#queue.nextFailedRead(due) : undefined;
    return owed ?? this.#queue.next(due, isFirstRound);
  }

  #begin(candidate: PointCandidate | undefined): void {
    this.#current = candidate;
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
      candidate: this.#current,
    };
  }

  async #countsOfAllClusters(): Promise<CallCounts> {
    return new Map([...(this.#earlier?.counts ?? []), ...(await this.#counts())]);
  }

  async summary(
    swept: SweptSystem,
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
    swept: SweptSystem,
  ): Promise<{ runnable: PointCandidate[]; notTried: UntriedSteps }> {
    const { environment, triedStates } = this.#controls;
    triedStates.update(await environment.pointStates());
    const hasReplicas = environment.faultRoles.some(isReplicated);
    const seen = candidatesOf(this.#survey.reachableCalls(), hasReplicas);
    const all = besideImages(seen, this.#imaged).filter(
      ({ step }) => this.#share?.hasPointsOf(originOf(step)) ?? true,
    );
    const { possible, lateHolds } = withoutLateHolds(all, await this.#countsOfAllClusters());
    const { steps, notTried } = selectRunnable(
      possible.map(({ step }) => stepAtPoint(step)),
      swept,
    );
    const runnable = new Set(steps.map(({ point }) => point));
    return {
      runnable: all.filter(({ step }) => runnable.has(step)),
      // Points are counted apart from steps.
      notTried: [
        ...notTried.map(({ id, fault, why }) => untriedStep(id, fault, why)),
        ...lateHolds,
      ],
    };
  }

  async #note(period: SurveyPeriod): Promise<void> {
    this.#survey.note(await this.#counts(), period);
  }

  #counts(nodes: readonly NodeId[] = this.#controls.environment.faultNodes): Promise<CallCounts> {
    return diskCallsOf(this.#cluster, nodes);
  }
}
