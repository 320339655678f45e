/**
 * The load phase of a sweep of a cluster (ADR 35). The workload runs throughout. After a calm step,
 * each step injects its faults, heals them, and waits until the nodes agree and the clients work.
 *
 * The sweep stops at the first violation that is seen live, and at a step without recovery. The
 * ordinary phases follow in any case, so they judge liveness and read everything once more.
 */
import { RecoveryBaseline } from '../../../../checkers/availability/baseline.ts';
import { isResponse, isWorkloadRefusal } from '../../../../checkers/availability/error-classes.ts';
import { RecoveryProgress } from '../../../../checkers/availability/recovery-progress.ts';
import { isReplicated } from '../../../../nemeses/roles.ts';
import { present } from '../../../core/data/present.ts';
import { type Entry, isClient } from '../../../core/history/entry.ts';
import type { SweepMarks, SweepStep } from '../../../core/model/sweep.ts';
import { snapshotInstalled } from '../../../core/model/system-events.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { seededRandom } from '../../../core/random.ts';
import { nsPerMs, nsPerSecond } from '../../../core/time.ts';
import type { ActiveRun, ClientSettings } from '../../phases/active-run.ts';
import { workloadContext } from '../../phases/generators.ts';
import { beginLoad, type Load } from '../../phases/load.ts';
import type { RunContext } from '../../phases/run-context.ts';
import { settle } from '../../phases/settle.ts';
import { untilRestarted } from '../../phases/slow-starts.ts';
import { calmStep } from '../steps.ts';
import { type Problem, problemIn } from '../violations.ts';
import { LiveControls } from './controls.ts';
import { CrashPointSteps, stepsForCalls } from './crash-point-steps.ts';
import { SweepDriver } from './driver.ts';
import {
  plannedSteps,
  type SweptCluster,
  untriedStep,
  type UntriedSteps,
  whyNotInjectable,
} from './plan-steps.ts';
import type { ClusterStep } from './step.ts';
import { untestedCalls } from './untested-calls.ts';

/** Enough for requests to be batched, and for readers and writers at each of up to six nodes. */
const clientsMin = 12;
/** The calm step has a steady load and then a surge, which may get to a snapshot. */
const calmSeconds = { steady: 2, surge: 1.5 };
/** Time for reads to show what a step has lost, so that the next step is not blamed. */
const afterRecoverySeconds = 0.2;
/** The calm step may end during an election. */
const electionSecondsMax = 3;

export const clusterClients = ({ plan, resolved }: RunContext): ClientSettings => ({
  concurrency: resolved.sweep!.concurrency ?? Math.max(clientsMin, plan.concurrency),
  operationTimeoutMs: plan.operationTimeoutMs,
  keepsHistory: false,
});

export const clusterSweepLoadOf = (run: ActiveRun): Load => ({
  includesRecovery: false,
  hasStopped: () => false,
  async run() {
    const { plan, resolved, interpreter } = run;
    const { until, mark } = beginLoad(run, { holdsStatements: false });
    const operations = resolved.workload.generator(workloadContext(plan, resolved, 'load'));
    const random = seededRandom(plan.seed).fork('pace');
    const driver = new SweepDriver(operations, random, plan.rateOpsPerSec);
    const loadEnded = new AbortController();
    const signal = AbortSignal.any([until, loadEnded.signal]);
    const sweep = new ClusterSweep(run, new LiveControls(run, driver, signal), signal);
    interpreter.markPhase('load', mark);
    // An interruption rejects the step that is running, which is not a failure.
    const failure = sweep
      .runSteps()
      .then(
        () => undefined,
        (error: unknown) => (signal.aborted ? undefined : { error }),
      )
      .finally(() => driver.end());
    await interpreter.interpret(driver, until).finally(() => loadEnded.abort());
    const failed = await failure;
    if (failed !== undefined) throw failed.error;
    await run.loadWatch?.end();
  },
});

class ClusterSweep {
  readonly #run: ActiveRun;
  readonly #controls: LiveControls;
  readonly #signal: AbortSignal;
  readonly #baseline = new RecoveryBaseline();
  /** Present while a step waits for recovery. */
  #progress: RecoveryProgress | undefined;
  /** The client threads that have ever had a response. Only these must recover. */
  readonly #servedThreads = new Set<number>();
  readonly #problems = new Set<Problem | undefined>();
  /** Whether a node of the role named a leader in the calm step, by the role's name. */
  readonly #hasLeader = new Map<string, boolean>();
  readonly #swept: SweptCluster;
  /** Absent if crash points cannot be tried, or `sweep.only` has selected the steps. */
  readonly #crashPoints: CrashPointSteps | undefined;
  /** The steps after the calm one. It grows when a step shows new crash points. */
  readonly #steps: ClusterStep[] = [];

  constructor(run: ActiveRun, controls: LiveControls, signal: AbortSignal) {
    const { plan, resolved, cluster } = run;
    this.#run = run;
    this.#controls = controls;
    this.#signal = signal;
    this.#swept = {
      plan,
      resolved,
      topology: cluster.topology,
      unavailable: cluster.unavailable ?? {},
      hasLeader: ({ name }) => this.#hasLeader.get(name) === true,
    };
    const learnsPoints = resolved.sweep!.only === undefined && this.#whyNoPoints() === undefined;
    this.#crashPoints = learnsPoints ? new CrashPointSteps(cluster) : undefined;
    run.listeners.add((entry) => this.#observe(entry));
  }

  async runSteps(): Promise<void> {
    const { resolved, cluster } = this.#run;
    const { timeLimitSeconds = Infinity } = resolved.sweep!;
    const deadlineNs = cluster.clock.now() + timeLimitSeconds * nsPerSecond;
    let hasRecovered = await this.#runStep(calmStep, '', () => this.#runCalm());
    for (const [index, step] of this.#steps.entries()) {
      if (!hasRecovered || this.#mustStop() || cluster.clock.now() >= deadlineNs) return;
      const position = ` (${index + 2}/${this.#steps.length + 1})`;
      hasRecovered = await this.#runStep(step.step, position, () => this.#runFaults(step));
    }
    const notTried = await this.#crashPoints?.leftOut(this.#controls.faultNodes);
    if (notTried !== undefined) this.#note('sweep-extended', { steps: [], notTried });
  }

  /** Resolves with whether the cluster has recovered. */
  async #runStep(step: SweepStep, position: string, work: () => Promise<void>): Promise<boolean> {
    const controls = this.#controls;
    this.#note('sweep-step', step);
    this.#run.interpreter.showStep(`${step.id}${position}`);
    controls.beginStep(step.id);
    await work();
    controls.calmDown();
    const recoverySeconds = await this.#awaitRecovery();
    if (recoverySeconds !== undefined) {
      await controls.wait(afterRecoverySeconds);
      await controls.missWithoutWrites();
    }
    const results = present({ recoverySeconds, missed: controls.missed });
    this.#note('sweep-step-ended', { id: step.id, ...results, isInspected: true });
    return recoverySeconds !== undefined;
  }

  /** Runs the load without a fault, and plans the other steps from what it shows. */
  async #runCalm(): Promise<void> {
    const { plan, cluster } = this.#run;
    const controls = this.#controls;
    const load = async (): Promise<void> => {
      await controls.wait(calmSeconds.steady);
      controls.surge();
      await controls.wait(calmSeconds.surge);
    };
    const calls = this.#crashPoints
      ? await this.#crashPoints.newCallsDuring(controls.faultNodes, load)
      : await load().then(() => []);
    for (const role of cluster.topology.roles.filter(isReplicated))
      this.#hasLeader.set(role.name, await this.#namesLeader(role));
    const planned = plannedSteps(this.#swept);
    const ofCalls = stepsForCalls(calls, this.#swept);
    this.#steps.push(...planned.steps, ...ofCalls.steps);
    this.#note('sweep-planned', {
      clients: plan.concurrency,
      rateOpsPerSec: plan.rateOpsPerSec,
      timeoutMs: plan.operationTimeoutMs,
      steps: this.#steps.map(({ step }) => step),
      notTried: [...planned.notTried, ...ofCalls.notTried, ...this.#blindSpots(calls.length)],
    });
  }

  async #namesLeader(role: RoleNodes): Promise<boolean> {
    if (this.#run.resolved.system.leaderless === true) return false;
    const controls = this.#controls;
    const isKnown = async (): Promise<boolean> =>
      (await controls.membersOf(role)).leader !== undefined;
    return controls.waitFor(isKnown, electionSecondsMax);
  }

  /** Runs the step. If it has a trigger, adds steps for the crash points that this shows. */
  async #runFaults(step: ClusterStep): Promise<void> {
    if (this.#crashPoints === undefined || step.trigger === undefined)
      return step.run(this.#controls);
    const prepared = await step.trigger(this.#controls);
    const work = async (): Promise<void> => {
      await prepared.fire(false);
      await prepared.finish(false);
    };
    const calls = await this.#crashPoints.newCallsDuring(prepared.nodes, work, prepared.mayRepeat);
    if (calls.length === 0) return;
    const { steps, notTried } = stepsForCalls(calls, this.#swept, step);
    this.#steps.splice(this.#steps.indexOf(step) + 1, 0, ...steps);
    this.#note('sweep-extended', { steps: steps.map((each) => each.step), notTried });
  }

  /** Resolves with the seconds until the nodes agreed and every client worked, if that happened. */
  async #awaitRecovery(): Promise<number | undefined> {
    const { plan, resolved, cluster } = this.#run;
    const { clock } = cluster;
    const healedNs = clock.now();
    if (this.#problems.has('crash')) return undefined;
    await untilRestarted(cluster.nodes, clock, this.#signal);
    const boundSeconds = plan.recoveryBoundSeconds;
    if (await settle(cluster, resolved.system, boundSeconds, this.#signal)) return undefined;
    const progress = new RecoveryProgress(this.#baseline, plan.concurrency);
    this.#progress = progress;
    // A lock whose holder has crashed may stay taken. The phase `recover` uses fresh ones.
    const works = (thread: number): boolean =>
      progress.gotResponse(thread) && progress.failuresOf(thread).every(isWorkloadRefusal);
    const doAllWork = (): boolean =>
      progress.anyGotResponse && this.#servedThreads.values().every(works);
    const hasRecovered = await this.#controls.waitFor(doAllWork, boundSeconds);
    this.#progress = undefined;
    const tookMs = Math.round((clock.now() - healedNs) / nsPerMs);
    return hasRecovered ? tookMs / 1000 : undefined;
  }

  /** What the whole sweep does not test, although no step was left out for it. */
  #blindSpots(callsOfLoad: number): UntriedSteps {
    const { resolved, events } = this.#run;
    if (resolved.sweep!.only !== undefined) return [];
    const whyNoPoints =
      this.#whyNoPoints() ?? (callsOfLoad === 0 ? 'no node changed its data folder' : undefined);
    const mayLag = this.#steps.some(({ step }) => step.fault === 'catch-up');
    const whyNoSnapshot = `dsp does not observe an event ${snapshotInstalled}, so a follower may never have needed one`;
    const hasDisks = whyNotInjectable('power-loss', undefined, this.#swept) === undefined;
    const badDisks = untriedStep('bad-disks', 'bad disks', 'a node may refuse to run on one');
    return [
      ...(whyNoPoints === undefined
        ? []
        : [untriedStep('crash-point', 'crash points', whyNoPoints)]),
      ...(mayLag && events?.isObserved(snapshotInstalled) !== true
        ? [untriedStep('snapshot', 'snapshots', whyNoSnapshot)]
        : []),
      ...untestedCalls(resolved),
      ...(hasDisks ? [{ ...badDisks, flags: '--nemesis disk-damage,disk-error,disk-full' }] : []),
    ];
  }

  #whyNoPoints(): string | undefined {
    return whyNotInjectable('crash-point', undefined, this.#swept);
  }

  #observe(entry: Entry): void {
    this.#baseline.note(entry);
    this.#progress?.note(entry);
    this.#problems.add(problemIn(entry));
    if (isClient(entry.process) && isResponse(entry))
      this.#servedThreads.add(entry.process % this.#run.plan.concurrency);
  }

  /** The user can ask to continue after a violation, but not after a crash. */
  #mustStop(): boolean {
    const { keepsGoing } = this.#run.resolved.sweep!;
    return this.#problems.has('crash') || (this.#problems.has('violation') && !keepsGoing);
  }

  /** Throws once the load has ended, so that no mark of a step follows it. */
  #note<Name extends keyof SweepMarks>(name: Name, value: SweepMarks[Name]): void {
    this.#signal.throwIfAborted();
    this.#run.interpreter.note(name, value);
  }
}
