/**
 * The load phase of a sweep, which is a run that tries one fault at a time (ADR 31).
 *
 * The first step, called calm, has no fault: it measures the service, and shows which links are in
 * use. Each further step injects one fault under load, heals it, waits for recovery, looks for
 * leftovers (such as leaked connections), runs the inspections (the user's invariants) and follows
 * the effects of its actions. The sweep stops at the first problem. It only writes marks to the
 * history; the verdict is made from them later.
 *
 * A sweep always has a workload of actions (the user's requests to a service), so `run.actions` is
 * present.
 */
import { RecoveryBaseline } from '../../../checkers/availability/baseline.ts';
import { present } from '../../core/data/present.ts';
import { faultTimeline } from '../../core/faults/timeline.ts';
import { followsEffects } from '../../core/model/effects.ts';
import { onThreads } from '../../core/generator/on-threads.ts';
import { type Entry, isClient, isNemesis } from '../../core/history/entry.ts';
import {
  calmStep,
  type Leftover,
  type SweepMarks,
  type SweepStep,
} from '../../core/model/sweep.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { seededRandom } from '../../core/random.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { workloadContext } from '../../run/phases/generators.ts';
import { calibrate, eased, type LoadSettings } from './calibration.ts';
import { EffectWatcher } from './effects/watcher.ts';
import { SweepKeys } from './keys.ts';
import { type LeftoverWatcher, watchLeftovers } from './leaks/leaks.ts';
import { starvedPools } from './leaks/starved-pools.ts';
import type { WatchContext } from './leaks/view.ts';
import { type KeyRead, SweepLoad } from './load.ts';
import { acceptsNewKeys } from './new-keys.ts';
import { awaitRecovery } from './recovery.ts';
import { effectBoundSeconds } from './redelivery.ts';
import { type PlannedStep, stepsOf } from './steps.ts';
import { watchStillness } from '../../run/inspections/stillness.ts';
import { StormProbe } from './storm-probe.ts';
import { type Problem, problemIn } from '../../run/sweeps/violations.ts';
import { type ClusterTurn, turnOf } from '../../run/clusters/cluster-turn.ts';

/**
 * The length of each kind of step. For a slow service it is extended until `requests` actions have
 * been due, up to `secondsMax`.
 */
const calmLength = { seconds: 3, requests: 100, secondsMax: 30 };
const faultLength = { requests: 20, secondsMax: 15 };
/** For a fault that hits only a share of the requests, and so needs more of them. */
const sampledFaultLength = { requests: 60, secondsMax: 30 };
/** The limits of the latency measurement that precedes the calm step's load. */
const measuring = { roundsMax: 5, secondsMax: 2 };
/** With more timeouts than this in the calm step, the load is reduced. */
const calmTimeoutShareMax = 0.05;
/** A service hangs if one of this many last actions has timed out. */
const recentActions = 10;
/** The limits of the reads that look for stale keys after a step. */
const staleSearch = { keysMin: 5, keysMax: 60, ms: 300 };
/** These faults show a bug only if other clients keep using the key of a request that they hold. */
const contendedFaults = new Set(['pause', 'lease']);

export class Sweep {
  /** Whether it ended at a problem, so that the final phases could only repeat its waits. */
  hasStopped = false;
  readonly #run: ActiveRun;
  /** What the user has set explicitly. It overrides what the sweep derives. */
  readonly #userSettings: NonNullable<ActiveRun['resolved']['sweep']>;
  readonly #load: SweepLoad;
  /** Both are absent in a simulation, whose recorded runs must replay unchanged. */
  readonly #keys: SweepKeys | undefined;
  readonly #effects: EffectWatcher | undefined;
  /** What has worked so far, with which recovery is compared. */
  readonly #baseline: RecoveryBaseline;
  /** The kinds of problem seen so far. `undefined` stands for entries that show none. */
  readonly #problems = new Set<Problem | undefined>();
  /** The end of the user's time limit, or Infinity. */
  readonly #deadlineNs: number;
  /** The number of clients that send an action at once in `#burst`. */
  #burstSize: number;
  /** The clients, rate and timeout of the load. `run` sets this and `#leakWatcher` first. */
  #settings!: LoadSettings;
  #leakWatcher!: LeftoverWatcher;
  /** Set after the calm step, unless the run is a simulation. */
  #stormProbe: StormProbe | undefined;
  /** The time of the last entry of a nemesis. After a step, that is when its fault was healed. */
  #healedNs: number | undefined;
  /** Whether the time limit has shortened a step. */
  #isCutOff = false;
  /** Absent unless a fresh cluster may take over (ADR 44). */
  readonly #turn: ClusterTurn | undefined;

  constructor(run: ActiveRun) {
    const { plan, resolved, cluster } = run;
    this.#run = run;
    this.#turn = turnOf(plan);
    this.#baseline = new RecoveryBaseline(run.rules);
    this.#burstSize = run.actions!.workload.clientLimit?.() ?? plan.concurrency;
    this.#userSettings = resolved.sweep!;
    const { timeLimitSeconds = Infinity, rateOpsPerSec } = this.#userSettings;
    this.#deadlineNs = cluster.clock.now() + timeLimitSeconds * nsPerSecond;
    if (followsEffects(plan)) {
      this.#keys = new SweepKeys(cluster.clock);
      this.#effects = new EffectWatcher(run, {
        read: (reads) => this.#read(reads),
        keysMax: (hasStaleRead) => (hasStaleRead ? staleSearch.keysMax : this.#staleKeysMax()),
        spare: (key) => this.#keys!.spare(key),
      });
    }
    const variation = this.#keys && { replaceKey: this.#keys.replace.bind(this.#keys) };
    const context = { ...workloadContext(plan, resolved, 'load'), ...present({ variation }) };
    const actions = resolved.workload.generator(context);
    const random = seededRandom(plan.seed).fork('pace');
    // Surges of extra actions would exceed a rate that the user has set.
    const maySurge = rateOpsPerSec === undefined;
    this.#load = new SweepLoad(actions, random, maySurge);
    const observe = (entry: Entry): void => {
      this.#load.note(entry);
      this.#baseline.note(entry);
      this.#problems.add(problemIn(entry));
      this.#turn?.note(entry);
      if (!isNemesis(entry.process)) return;
      this.#healedNs = cluster.clock.now();
      if (entry.f === 'start' && entry.type !== 'invoke') this.#keys?.confirmFault();
    };
    for (const entry of run.history) observe(entry);
    run.listeners.add(observe);
  }

  /** Tries a new key and reads the initial data. Errors before the load are not findings. */
  async prepare(): Promise<void> {
    if (this.#effects === undefined) return;
    this.#keys!.usesNewKeys = await acceptsNewKeys(this.#run, this.#effects.traffic);
    await this.#effects.begin();
  }

  /** Runs all steps. Once `ending` has aborted, no further step begins. */
  async run(ending: AbortSignal): Promise<void> {
    const { plan, resolved, cluster, actions, signal } = this.#run;
    // The simulator's random resets would be a second fault.
    cluster.onLoad?.(false);
    cluster.allowResets?.(false);

    // Run the calm step.
    this.#beginStep(calmStep);
    const boundSeconds = plan.recoveryBoundSeconds;
    this.#leakWatcher = await watchLeftovers(this.#watchContext());
    this.#settings = await this.#measure();
    const { timeoutMs } = this.#settings;
    await this.#runLoad(this.#load.calm(this.#settings, this.#lengthOf(calmLength)), timeoutMs);
    if (signal.aborted) return;
    this.#easeIfSaturated();
    await this.#finishStep(calmStep, boundSeconds);
    if (signal.aborted) return;

    // Plan the other steps from the traffic per action that each link has carried.
    const links = await this.#leakWatcher.usedLinks(actions!.log.actions.length || 1);
    const {
      steps: all,
      notTried,
      shard,
    } = stepsOf(plan, resolved, cluster.topology, links, cluster.unavailable);
    const steps = all.filter(({ step }) => this.#turn?.isDue(step.id) ?? true);
    this.#turn?.endCalm();
    const planned = { steps: steps.map(({ step }) => step), notTried, ...present({ shard }) };
    const readOnly = this.#run.isVirtual ? undefined : resolved.workload.readOnly;
    this.#note('sweep-planned', { ...this.#settings, ...planned, ...present({ readOnly }) });

    if (!this.#run.isVirtual)
      this.#stormProbe = new StormProbe(this.#run, this.#load, this.#settings);

    // Run them. Positions count from 1, and the calm step was the first.
    for (const [index, plannedStep] of steps.entries()) {
      if (ending.aborted || this.#secondsLeft() <= 0) break;
      if (this.#run.endSteps?.aborted) {
        this.#note('sweep-stopped', null);
        break;
      }
      if (this.hasStopped || this.#mustStop() || this.#turn?.isSpoiled) {
        this.#handOver();
        break;
      }
      this.#beginStep(plannedStep.step, ` (${index + 2}/${steps.length + 1})`);
      await this.#injectEnough(plannedStep);
      await this.#finishStep(plannedStep.step, effectBoundSeconds(plan, plannedStep.step, links));
      this.#turn?.endStep(plannedStep.step.id);
    }
    if (this.#effects === undefined || this.hasStopped || signal.aborted) return;
    await this.#effects.finish();
    if (this.#effects.hasViolation) this.#problems.add('violation');
  }

  /** A fresh cluster does not help against an error in the workload's code. */
  #handOver(): void {
    if (this.#turn && !this.#problems.has('mistake'))
      this.#note('sweep-handover', this.#turn.handover());
  }

  #watchContext(): WatchContext {
    const { plan, cluster, signal } = this.#run;
    return { cluster, boundSeconds: plan.recoveryBoundSeconds, burst: () => this.#burst(), signal };
  }

  #beginStep(step: SweepStep, position = ''): void {
    this.#note('sweep-step', step);
    this.#keys?.beginStep();
    this.#run.interpreter.showStep(`${step.id}${position}`);
  }

  /**
   * Measures the latency with one client at a time, and derives the load from it. The first round
   * warms every instance up, and counts only if there is no time for a second.
   */
  async #measure(): Promise<LoadSettings> {
    const { plan, cluster, interpreter, actions, trials, isVirtual, signal } = this.#run;
    const instances = clientNodes(cluster.topology).length;
    const performed = actions!.log.actions;
    const endNs = cluster.clock.now() + measuring.secondsMax * nsPerSecond;
    // The index in `performed`, a log that grows with each trial, of the first action that counts.
    let firstMeasured = performed.length;
    for (let round = 0; round < measuring.roundsMax && cluster.clock.now() < endNs; round++) {
      if (round === 1) firstMeasured = performed.length;
      for (let thread = 0; thread < Math.min(instances, plan.concurrency); thread++) {
        // A trial performs each action once. Thread t uses instance t.
        const trial = onThreads((id) => id === thread, trials('warm-up'), 'client');
        await interpreter.interpret(trial, signal);
      }
    }
    const latenciesMs = performed
      .slice(firstMeasured)
      .filter(({ error }) => error !== 'timeout')
      .map(({ callNs, returnNs }) => (returnNs - callNs) / nsPerMs);
    const settings = calibrate(latenciesMs, this.#userSettings, { instances, isVirtual });
    return { ...settings, clients: Math.min(settings.clients, this.#burstSize) };
  }

  /** Reduces the load of the following steps if too many actions have timed out without a fault. */
  #easeIfSaturated(): void {
    const { cluster, interpreter, actions } = this.#run;
    const performed = actions!.log.actions;
    const timeouts = performed.filter(({ error }) => error === 'timeout').length;
    if (timeouts <= calmTimeoutShareMax * performed.length) return;
    this.#settings = eased(
      this.#settings,
      this.#userSettings,
      clientNodes(cluster.topology).length,
    );
    this.#burstSize = this.#settings.clients;
    interpreter.setOperationTimeout(this.#settings.timeoutMs);
  }

  /** Injects the fault, once more if it missed, and then for as long as the step asks. */
  async #injectEnough(planned: PlannedStep): Promise<void> {
    const { clock } = this.#run.cluster;
    const untilNs = clock.now() + (planned.repeatSeconds ?? 0) * nsPerSecond;
    const mayContinue = (): boolean => !this.#mustStop() && this.#secondsLeft() > 0;
    if (!(await this.#inject(planned)) && mayContinue()) await this.#inject(planned);
    while (clock.now() < untilNs && mayContinue()) await this.#inject(planned);
  }

  /**
   * Injects the fault once, under load. Resolves to whether it hit something. A fault that hits
   * only a share of the requests must also have met enough actions.
   */
  async #inject(planned: PlannedStep): Promise<boolean> {
    const { history, actions } = this.#run;
    const probe = planned.buildsBacklog && this.#stormProbe;
    if (probe) await probe.measure();
    const firstEntry = history.length;
    const actionsBefore = actions!.log.actions.length;
    const wantedLength = planned.isSampled ? sampledFaultLength : faultLength;
    const seconds = this.#lengthOf({ ...wantedLength, seconds: planned.seconds });
    // Fewer keys mean more contention, which is only worth its time if some check looks at a key.
    const checksKeys = !this.#run.resolved.workload.mayGetNewKeys || this.#effects?.judgesReads;
    const needsContention = contendedFaults.has(planned.step.fault);
    this.#keys?.beginFault(checksKeys ? seconds : Infinity, needsContention);
    const inject = (afterHealing?: Generator): Promise<void> => {
      const load = this.#load.around({ ...planned, seconds }, this.#settings, afterHealing);
      return this.#runLoad(load, planned.giveUpMs ?? this.#timeoutPlus(seconds * 1000));
    };
    if (!probe) await inject();
    else if (await probe.findsStorm(inject, () => this.#mustStop() || this.#isCutOff))
      this.#problems.add('violation');
    if (planned.isSampled && actions!.log.actions.length - actionsBefore < wantedLength.requests)
      return false;
    const faults = faultTimeline(
      history.slice(firstEntry).filter(({ process }) => !isClient(process)),
    );
    return faults.some(({ outcome, miss }) => outcome === 'installed' && miss === undefined);
  }

  /**
   * Runs the load with this timeout for actions. Only while it lasts are invariants checked, and
   * does `wire` delay some database statements to provoke races.
   */
  async #runLoad(load: Generator, timeoutMs: number): Promise<void> {
    const { interpreter, actions, wire, signal } = this.#run;
    interpreter.setOperationTimeout(timeoutMs);
    wire?.onLoad(true, this.#settings.timeoutMs);
    await actions!.during(interpreter.interpret(load, signal));
    wire?.onLoad(false);
    interpreter.setOperationTimeout(this.#settings.timeoutMs);
  }

  /**
   * Sends one action on many new sessions at once, which shows how large the service's pools are.
   */
  async #burst(): Promise<void> {
    const { interpreter, clients, signal } = this.#run;
    // Keep-alive pins clients to a server's worker processes, which would look like a pool's limit.
    interpreter.renewProcesses();
    clients.renew();
    interpreter.setOperationTimeout(this.#timeoutPlus(this.#burstSize * this.#settings.latencyMs));
    await interpreter.interpret(this.#load.burst(this.#burstSize), signal);
    interpreter.setOperationTimeout(this.#settings.timeoutMs);
  }

  /** Performs reading actions on given keys, at every instance. */
  async #read(reads: readonly KeyRead[]): Promise<void> {
    const { plan, cluster, interpreter, signal } = this.#run;
    const threads = Math.min(plan.concurrency, clientNodes(cluster.topology).length);
    await interpreter.interpret(this.#load.onKeys(threads, reads), signal);
  }

  #staleKeysMax(): number {
    const { keysMin, keysMax, ms } = staleSearch;
    return Math.min(keysMax, Math.max(keysMin, Math.floor(ms / this.#settings.latencyMs)));
  }

  /**
   * Waits for recovery and checks for leaks. Resolves to the seconds that recovery took, or to
   * undefined if the service did not recover.
   */
  async #recover(isCalm: boolean): Promise<number | undefined> {
    const { cluster, actions, isVirtual, signal } = this.#run;
    const healedNs = this.#healedNs ?? cluster.clock.now();
    const hasCrashed = () => this.#problems.has('crash');
    const recover = () =>
      awaitRecovery(this.#run, this.#baseline, healedNs, hasCrashed, this.#keys);
    const hasTimedOutSince = (start: number): boolean =>
      !isVirtual &&
      !signal.aborted &&
      actions!.log.actions.slice(start).some(({ error }) => error === 'timeout');
    let seconds = await recover();
    if (seconds !== undefined && !this.#mustStop()) {
      const actionsBefore = actions!.log.actions.length;
      if (!isCalm && this.#effects) await this.#effects.beforeBursts();
      // The calm step shows what is normal, and later steps are compared with it.
      if (isCalm) await this.#leakWatcher.baseline();
      else this.#noteLeftovers(await this.#leakWatcher.check());
      // Both send bursts. If one has hung the service, the next fault must not be blamed.
      if (hasTimedOutSince(actionsBefore) && (await recover()) === undefined) seconds = undefined;
    }
    if (seconds === undefined && hasTimedOutSince(-recentActions))
      this.#noteLeftovers(await starvedPools(this.#watchContext()));
    return seconds;
  }

  /**
   * `once` has listed an id twice before the load. That is the service's bug if the effect is there
   * twice, and otherwise an error in the workload, such as a join that repeats rows.
   */
  #settleEarlyRepeats(): void {
    const { inspector, note } = this.#run.actions!;
    for (const { action, message } of inspector.earlyRepeats.splice(0))
      if (!this.#effects!.hasRepeated(action)) note('workload-error', { message });
  }

  /**
   * Waits for recovery, checks for leaks, runs the inspections and records the step's end. The
   * inspections wait up to `effectSecondsMax` for missing effects.
   */
  async #finishStep({ id }: SweepStep, effectSecondsMax: number): Promise<void> {
    const { cluster, actions, isVirtual, signal } = this.#run;
    if (signal.aborted) return;
    const isCalm = id === calmStep.id;
    const recoverySeconds = await this.#recover(isCalm);
    if (signal.aborted) return;
    const isDecided = (): boolean => recoverySeconds === undefined || this.#mustStop();
    if (isCalm && this.#effects) {
      await this.#effects.afterCalm(isDecided());
      this.#settleEarlyRepeats();
      if (this.#effects.hasViolation) this.#problems.add('violation');
      if (this.#problems.has('mistake')) return void (this.hasStopped = true);
    }
    // Only the calm step may end once traffic stops: after a fault, a retry may still be scheduled.
    const { connections } = cluster.links;
    const mayEndEarly = isCalm && !isVirtual && connections !== undefined;
    const isStill = mayEndEarly ? watchStillness(() => connections.activity()) : undefined;
    const { isInspected, hasFailed } = await actions!.inspector.afterStep(
      isDecided(),
      isStill,
      effectSecondsMax,
    );
    if (hasFailed) this.#problems.add('violation');
    if (!isCalm && this.#effects) {
      await this.#effects.afterStep(isDecided(), effectSecondsMax);
      if (this.#effects.hasViolation) this.#problems.add('violation');
    }
    this.hasStopped = recoverySeconds === undefined || !isInspected || this.#mustStop();
    // A step without an end mark is reported as cut off. That is right for a step that the time
    // limit shortened, unless the service failed to recover from it.
    const isConclusive = !this.#isCutOff || recoverySeconds === undefined;
    if (!signal.aborted && isConclusive)
      this.#note('sweep-step-ended', { id, ...present({ recoverySeconds }), isInspected });
  }

  /**
   * Whether no further fault may be injected. The user can ask to continue after a violation, but
   * not after a crash or a `mistake`, which is an error in the workload's code.
   */
  #mustStop(): boolean {
    const has = (problem: Problem) => this.#problems.has(problem);
    if (this.#run.signal.aborted || has('mistake') || has('crash')) return true;
    return has('violation') && !this.#userSettings.keepsGoing;
  }

  /** The length of a step in seconds. Sets `#isCutOff` if the time limit shortens it. */
  #lengthOf({ seconds, requests, secondsMax }: typeof calmLength): number {
    const { rateOpsPerSec, latencyMs } = this.#settings;
    // A rate of 0 is unlimited. The rate of a single client is assumed then.
    const actionsPerSecond = rateOpsPerSec || 1000 / latencyMs;
    const wantedSeconds = Math.max(seconds, Math.min(requests / actionsPerSecond, secondsMax));
    const secondsLeft = Math.max(0, this.#secondsLeft());
    this.#isCutOff ||= secondsLeft < wantedSeconds;
    return Math.min(wantedSeconds, secondsLeft);
  }

  #secondsLeft(): number {
    return (this.#deadlineNs - this.#run.cluster.clock.now()) / nsPerSecond;
  }

  /** The derived timeout plus `extraMs`. A timeout that the user has set is never extended. */
  #timeoutPlus(extraMs: number): number {
    return this.#userSettings.operationTimeoutMs ?? Math.ceil(this.#settings.timeoutMs + extraMs);
  }

  #noteLeftovers(leftovers: readonly Leftover[]): void {
    for (const each of leftovers) this.#note('sweep-leftover', each);
  }

  #note<Name extends keyof SweepMarks>(name: Name, value: SweepMarks[Name]): void {
    this.#run.interpreter.note(name, value);
  }
}
