/**
 * Runs single trials against one set of references, and records both in the history.
 *
 * A trial is one execution of the subject (a request or a pair) with a disturbance (a race or a
 * failed statement). The references are its undisturbed executions. The oracle compares the two at
 * once, because a difference calls for more evidence: whether the service repairs it, and what a
 * retry does. After a failure, the runner also checks that the service recovers.
 */
import { type TrialDifference, Oracle } from '../../../checkers/explore/oracle.ts';
import { hasTimedOut } from '../../../checkers/explore/error-rules.ts';
import { mayQueueJob } from '../../../checkers/explore/pending-work.ts';
import {
  type Actor,
  type Disturbance,
  isCoveredCrash,
  isQuotaSubject,
  type Observation,
  type References,
  type Subject,
  type Trial,
} from '../../core/model/explore.ts';
import { isServiceCall } from '../../wire/protocols/registry.ts';
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import { briefOf } from '../../wire/brief.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import type { ExecuteOptions, ExecutionResult, PreparedRequests } from './prepared-requests.ts';
import { outsideStateHint, ReferenceCollector, requireUsableReferences } from './references.ts';
import { awaitsTimer, type RepairWatch } from './repair-watch.ts';
import { Unexplorable } from './seams.ts';
import type { PlannedSubject } from './subjects.ts';

export interface TrialOutcome {
  readonly trial: Trial;
  /** The violations and warnings, the worst first. */
  readonly differences: readonly TrialDifference[];
  /** Whether the trial has reproduced the suspected difference. */
  readonly hasReproduced: boolean;
  /** The service is broken, or a kill has cost it state that the requests need, like a session. */
  readonly mustRestart: boolean;
  /** More repetitions of the references might explain the differences. */
  readonly mayBeNoise: boolean;
  /** See `WorkOutcome.isWaiting`. */
  readonly isWaiting: boolean;
}

/** What the runners of all subjects share. */
interface TrialBasis {
  readonly context: ExploreContext;
  readonly schema: DatabaseSchema;
  readonly repairs: RepairWatch;
}

type Purpose = 'new-trials' | 'confirmation';

/** The pauses before each attempt at an execution. A driver may reconnect only after a delay. */
const retryPausesMs = [0, 50, 250, 1000];
/** How long the service gets to repair any difference by itself. Its timers may get longer. */
const repairMs = 400;
/**
 * How many repetitions the references gain once they are in question. A random choice of two looks
 * constant in half of all pairs of runs, but only in one of 16 series of five.
 */
const addedRepetitions = { min: 3, max: 6 };

export class TrialRunner {
  references: References;
  oracle: Oracle;
  /** `extendReferences` works only once. */
  #hasExtendedReferences = false;
  /** Why the next trials run. */
  purpose: Purpose = 'new-trials';
  /** The references that the history has last got. */
  #recorded: References | undefined;
  /** No trial has run since an undisturbed execution ended like its reference. */
  #isUsual = true;
  readonly #collector: ReferenceCollector;
  readonly #context: ExploreContext;
  readonly #prepared: PreparedRequests;
  readonly #repairs: RepairWatch;
  readonly #subject: Subject;
  /** The indexes of the subject's requests: `[0]` or `[0, 1]`. */
  readonly #allActors: readonly Actor[];

  /**
   * Collects the references. `leadersIn` gives the actors that go first in the trials to come.
   * Rejects with an `Unexplorable` if the references cannot be used.
   */
  static async open(
    basis: TrialBasis,
    prepared: PreparedRequests,
    planned: PlannedSubject,
    leadersIn: (references: References) => readonly Actor[],
  ): Promise<TrialRunner> {
    const { context, schema } = basis;
    const requests = prepared.participants.actors.map(({ action: { line }, node }, actor) => {
      const { id, action, isRead } = planned.requests[actor]!;
      const name = { id, action, line: line!, node, isRead };
      const isIdempotent = context.requests.idempotent.includes(action);
      return isIdempotent ? Object.assign(name, { isIdempotent }) : name;
    });
    const collector = new ReferenceCollector(context, prepared);
    const references = await collector.collect(planned, schema, leadersIn);
    const subject = { id: planned.id, requests };
    const runner = new TrialRunner(basis, prepared, collector, subject, references);
    if (runner.oracle.needsMoreRepetitions) await runner.extendReferences();
    requireUsableReferences(runner.references, runner.oracle, planned, context.wallMs());
    return runner;
  }

  private constructor(
    { context, repairs }: TrialBasis,
    prepared: PreparedRequests,
    collector: ReferenceCollector,
    subject: Subject,
    references: References,
  ) {
    this.#context = context;
    this.#prepared = prepared;
    this.#repairs = repairs;
    this.#collector = collector;
    this.#subject = subject;
    this.references = references;
    this.oracle = new Oracle(subject, references);
    this.#allActors = [...subject.requests.keys()];
  }

  /**
   * Repeats the references, to find values that vary only now and then. Resolves to whether that
   * has replaced them: it works only once, and not if a timer of the service has disturbed them.
   */
  async extendReferences(): Promise<boolean> {
    if (this.#hasExtendedReferences) return false;
    this.#hasExtendedReferences = true;
    return this.#learnFromRepetitions();
  }

  /** Resolves to whether more repetitions have replaced the references. */
  async #learnFromRepetitions(): Promise<boolean> {
    const repeated = await this.#repeatUntilConclusive();
    // An instability that is new comes from a timer of the service, so the old references stay.
    if (repeated === undefined || repeated.oracle.instability !== undefined) return false;
    // References that teach nothing new are not worth their space in the history.
    if (repeated.oracle.expectsSameAs(this.oracle)) return false;
    this.references = repeated.references;
    this.oracle = repeated.oracle;
    return true;
  }

  /** Adds repetitions until they show which values are noise. Undefined if they never do. */
  async #repeatUntilConclusive(): Promise<{ references: References; oracle: Oracle } | undefined> {
    let { references } = this;
    for (let added = 1; added <= addedRepetitions.max; added++) {
      references = await this.#collector.repeat(references);
      if (added < addedRepetitions.min) continue;
      const oracle = new Oracle(this.#subject, references);
      const needsMore = oracle.needsMoreRepetitions || this.#hasShifted(oracle, references, added);
      if (!needsMore) return { references, oracle };
    }
    return undefined;
  }

  /**
   * Whether a value differs between the old and the `added` repetitions, but not within either.
   * A trial has then changed the service for good, and a mask must not hide that.
   */
  #hasShifted(combined: Oracle, references: References, added: number): boolean {
    const latest = (groups: References['alone']) => groups.map((runs) => runs.slice(-added));
    const { alone, serial } = references;
    const recent = new Oracle(this.#subject, {
      ...references,
      alone: latest(alone),
      serial: latest(serial),
    });
    const varying = new Set([...this.oracle.leftOut.columns, ...recent.leftOut.columns]);
    return combined.leftOut.columns.some((name) => !varying.has(name));
  }

  /**
   * Records the references in the history, where the checker compares the following trials with
   * them. Those are either new, or the confirmation of a suspicion after a restart. Each set of
   * references is recorded once.
   */
  recordReferences(): void {
    if (this.#recorded === this.references) return;
    this.#recorded = this.references;
    const isRestarted = this.purpose === 'confirmation';
    const { alone, serial } = this.references;
    // All statements are kept only if the references themselves show a bug, which the report draws.
    const compact = (runs: readonly Observation[]) =>
      this.oracle.serialViolations.length > 0 ? runs : runs.map(withFewStatements);
    const references = {
      ...this.references,
      alone: alone.map(compact),
      serial: serial.map(compact),
    };
    this.#context.note('explore-subject', { subject: this.#subject, references, isRestarted });
  }

  /**
   * Runs and records one trial. Resolves to undefined if the disturbance does not fire. `known` has
   * the keys of the differences that are not new, and `suspected` is the one to reproduce, if any.
   */
  async runTrial(
    disturbance: Disturbance,
    known: ReadonlySet<string>,
    suspected?: TrialDifference,
  ): Promise<TrialOutcome | undefined> {
    const isNew = ({ key }: TrialDifference): boolean => !known.has(key);
    this.#isUsual = false;
    const result = await this.#executeTrial(disturbance, known, suspected);
    if (result === undefined) return undefined;
    let { trial } = result;
    const isKill = disturbance.kind === 'kill';
    const hasLostState = isKill && !needsRestart(trial) && !(await this.endsAsUsual());
    // The loser of a race takes an error path too, which may leave a lock held.
    const hasMetError =
      disturbance.kind !== 'race' ||
      trial.observed.replies.some((each) => each?.outcome === 'failed');
    if (hasMetError && !isKill && !needsRestart(trial))
      try {
        trial = await this.#afterRecovery(trial);
      } catch (error) {
        // The subject is given up, but the trial may show the damage that is the reason.
        if (error instanceof Unexplorable) this.#record(trial, this.oracle.judge(trial), false);
        throw error;
      }

    const mustRestart = hasLostState || needsRestart(trial);
    let differences = this.oracle.judge(trial);
    // The window of a rate limiter may have ended during the race, and let both requests pass.
    if (isQuotaSubject(this.#subject.id) && differences.length > 0 && !mustRestart)
      await this.checkDrift();
    // A difference in the rows may come from a value that the first references shared by chance.
    // Repetitions that each wait for a worker are too slow to be made just in case.
    const isSlow = this.#prepared.participants.work?.pace !== undefined;
    const mayBeNoise = !isSlow || !this.oracle.differsOnlyInCounts(trial);
    const isInQuestion =
      mayBeNoise && differences.some((each) => isNew(each) && differsInRows(each));
    if (isInQuestion && !mustRestart && (await this.extendReferences()))
      differences = this.oracle.judge(trial);
    if (!mustRestart && (await this.#learnUsualRetries(differences)))
      differences = this.oracle.judge(trial);
    const hasReproduced =
      suspected !== undefined &&
      differences.some((each) => isNew(each) && reproduces(each, suspected));
    this.#record(trial, differences, hasReproduced);
    return {
      trial,
      differences,
      hasReproduced,
      mustRestart,
      mayBeNoise,
      isWaiting: result.isWaiting,
    };
  }

  /** A retry that fails after a race may fail after a serial order too. */
  async #learnUsualRetries(differences: readonly TrialDifference[]): Promise<boolean> {
    const hasFailedRetry = differences.some(({ type }) => type === 'broken-afterwards');
    if (!hasFailedRetry || this.references.later.length > 0) return false;
    this.references = { ...this.references, later: await this.#collector.collectRetries() };
    this.oracle = new Oracle(this.#subject, this.references);
    return true;
  }

  /** A slow timer may repair a row that a kill has left, so a second execution waits for one. */
  async #executeTrial(
    disturbance: Disturbance,
    known: ReadonlySet<string>,
    suspected: TrialDifference | undefined,
  ): Promise<Pick<TrialOutcome, 'trial' | 'isWaiting'> | undefined> {
    const isNew = ({ key }: TrialDifference): boolean => !known.has(key);
    const execute = async (watchesRepair: boolean) => {
      const result = await this.#executeUntilFired({ disturbance, watchesRepair });
      if (result === undefined) return undefined;
      const trial = await this.#withEvidence({ disturbance, observed: result.observed }, isNew);
      return { trial, isWaiting: result.isWaiting };
    };
    const first = await execute(false);
    if (first === undefined || suspected?.type === 'stuck-work') return first;
    // One watch of a table serves all requests that leave something in it.
    const needsWatch = ({ grade, type, title }: TrialDifference): boolean =>
      grade === 'violation' &&
      type === 'stuck-work' &&
      !known.values().some((key) => key.startsWith(`${grade} ${type} ${title} `));
    const isStuck = disturbance.kind === 'kill' && this.oracle.judge(first.trial).some(needsWatch);
    return isStuck ? execute(true) : first;
  }

  /** If the trial differs from the references, adds what time and a client's retry make of that. */
  async #withEvidence(first: Trial, isNew: (found: TrialDifference) => boolean): Promise<Trial> {
    const differences = this.oracle.judge(first);
    if (differences.length === 0 && !this.oracle.dependsOnRetry(first)) return first;
    // A new difference may be temporary, so the service gets time to repair it.
    const canRepair = !needsRestart(first) || isCoveredCrash(first.observed.crash);
    const trial =
      differences.some(isNew) && canRepair ? await this.#afterRepair(first, isNew) : first;
    const isSettled = this.oracle.judge(trial).length === 0 && !this.oracle.dependsOnRetry(trial);
    if (needsRestart(trial) || isSettled) return trial;
    const retry = await this.#executeUndisturbed({ skipsReset: true });
    const retried = { ...trial, again: withFewStatements(retry) };
    const { disturbance } = trial;
    if (disturbance.kind !== 'race' || !disturbance.stallsJob) return retried;
    const deferred = await this.#executeUntilFired({
      disturbance: { ...disturbance, switches: [] },
    });
    return deferred ? { ...retried, deferred: withFewStatements(deferred.observed) } : retried;
  }

  #record(trial: Trial, differences: readonly TrialDifference[], hasReproduced: boolean): void {
    this.recordReferences();
    this.#context.note('explore-trial', {
      ...trial,
      // The report draws the statements of the trial that confirms a finding.
      observed: hasReproduced ? trial.observed : withFewStatements(trial.observed),
      // The stored name for a trial that confirms a finding.
      isRepetition: hasReproduced,
      ...(differences[0]?.grade === 'violation' && { isViolation: true }),
    });
    const crash = trial.observed.crash ?? trial.again?.crash;
    if (crash !== undefined) this.#prepared.unreportedCrashes.delete(crash);
  }

  /** Describes the statement at which the disturbance acts, without its values. */
  describeTarget(disturbance: Disturbance): string {
    const targetId =
      disturbance.kind === 'race' ? disturbance.switches.at(-1) : disturbance.statement;
    const all = this.references.alone.flat().flatMap(({ statements }) => statements);
    const target = all.find(({ id }) => id === targetId);
    return target === undefined ? 'one of its statements' : briefOf(target.protocol, target.text);
  }

  /** Throws an `Unexplorable` unless the undisturbed requests still end like their references. */
  async checkDrift(): Promise<void> {
    if (await this.endsAsUsual()) return;
    // A value such as the current minute may have changed for the first time.
    if (!(await this.#learnFromRepetitions())) {
      const why = `it no longer ends as it did at first: ${outsideStateHint}`;
      throw new Unexplorable('unstable', why);
    }
    return this.checkDrift();
  }

  /** Whether the undisturbed requests have ended like their references since the last trial. */
  async endsAsUsual(): Promise<boolean> {
    for (const ms of retryPausesMs) {
      if (this.#isUsual) break;
      await this.#pause(ms);
      this.#isUsual = this.oracle.matches(await this.#executeUndisturbed({ skipsChecks: true }));
    }
    return this.#isUsual;
  }

  /** Repeats the execution until the disturbance happens as planned, or the attempts run out. */
  async #executeUntilFired(options: ExecuteOptions): Promise<ExecutionResult | undefined> {
    for (const ms of retryPausesMs) {
      await this.#pause(ms);
      const result = await this.#prepared.execute(this.#allActors, options);
      if (result.hasFired) return result;
    }
    return undefined;
  }

  /** Returns the trial as it is once the service has had time to repair it. */
  async #afterRepair(first: Trial, isNew: (found: TrialDifference) => boolean): Promise<Trial> {
    const { work } = this.#prepared.participants;
    let trial = await this.#afterPause(first);
    if (work === undefined) return trial;
    const isWaiting = (): boolean =>
      this.oracle.judge(trial).some((each) => isNew(each) && awaitsTimer(each, trial, work));
    if (isWaiting())
      await this.#repairs.awaitRepair(trial.observed.rows, work, async () => {
        trial = await this.#afterPause(trial);
        return !isWaiting();
      });
    return trial;
  }

  /**
   * Observes the trial again after a pause. The later observation counts only if it shows a repair
   * or a crash. Otherwise it would merely add what the service's timers have written.
   */
  async #afterPause(trial: Trial): Promise<Trial> {
    const observed = await this.#prepared.observeAgain(trial.observed, repairMs);
    const later = { ...trial, observed };
    const keysOf = (each: Trial) => new Set(this.oracle.judge(each).map(({ key }) => key));
    const before = keysOf(trial);
    const after = keysOf(later);
    const isRepaired = after.size < before.size && after.isSubsetOf(before);
    return isRepaired || needsRestart(later) ? later : trial;
  }

  /**
   * Sends the request undisturbed until it works again. If the service crashes or does not recover
   * in time, the returned trial says so.
   */
  async #afterRecovery(trial: Trial): Promise<Trial> {
    const { clock, boundMs } = this.#context;
    const deadlineMs = clockMs(clock) + boundMs;
    for (let attempt = 0; ; attempt++) {
      const probe = await this.#executeUndisturbed({ skipsChecks: true });
      const { crash, replies } = probe;
      if (crash !== undefined) return { ...trial, observed: { ...trial.observed, crash } };
      this.#isUsual = this.oracle.matches(probe);
      if (this.#isUsual) return trial;
      // The service works, but differs from its references. That is drift, and not an outage.
      if (replies.every((each) => each!.outcome === 'accepted' || each!.outcome === 'refused')) {
        await this.checkDrift();
        return trial;
      }
      if (clockMs(clock) > deadlineMs) return { ...trial, unrecovered: probe };
      await this.#pause(retryPausesMs[attempt] ?? retryPausesMs.at(-1)!);
    }
  }

  async #executeUndisturbed(options: ExecuteOptions): Promise<Observation> {
    return (await this.#prepared.execute(this.#allActors, options)).observed;
  }

  async #pause(ms: number): Promise<void> {
    if (ms > 0) await sleep(this.#context.clock, ms * nsPerMs, this.#context.signal);
  }
}

/** Whether the trial left the service crashed, hanging or unrecovered. */
const needsRestart = ({ observed, again, unrecovered }: Trial): boolean =>
  (unrecovered ?? observed.crash ?? again?.crash) !== undefined ||
  observed.replies.some((reply) => reply?.outcome === 'timeout');

/** `effect` describes the rows that differ, and is empty if there are none. */
const differsInRows = ({ effect }: TrialDifference): boolean => effect !== '';

/** Any violation confirms a suspected one, because the same trial may break another rule. */
const reproduces = (found: TrialDifference, suspected: TrialDifference): boolean =>
  found.key === suspected.key || (found.grade === 'violation' && suspected.grade === 'violation');

/** Keeps the history small. Only the trial that confirms a finding needs all its statements. */
const withFewStatements = (observed: Observation): Observation => ({
  ...observed,
  statements: observed.statements.filter(
    (each) =>
      isServiceCall(each.protocol) ||
      mayQueueJob(each) ||
      hasTimedOut(each) ||
      each.handling !== undefined,
  ),
});
