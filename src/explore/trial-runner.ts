/**
 * Runs single trials against one set of references, and records both in the history.
 *
 * A trial is one execution of the subject (a request or a pair) with a disturbance (a race or a
 * failed statement). The references are its undisturbed executions. The oracle compares the two at
 * once, because a difference calls for more evidence: whether the service repairs it, and what a
 * retry does. After a failure, the runner also checks that the service recovers.
 */
import { type TrialDifference, Oracle } from '../../checkers/explore/oracle.ts';
import type {
  Actor,
  Disturbance,
  Observation,
  References,
  Subject,
  Trial,
} from '../core/model/explore.ts';
import { isServiceCall } from '../core/protocols/registry.ts';
import { clockMs, nsPerMs, sleep } from '../core/time.ts';
import { briefOf } from '../core/wire/brief.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import type { ExecuteOptions, PreparedRequests } from './prepared-requests.ts';
import { collectReferences, outsideStateHint, requireUsableReferences } from './references.ts';
import { Unexplorable } from './seams.ts';
import type { PlannedSubject } from './subjects.ts';

export interface TrialOutcome {
  readonly trial: Trial;
  /** A violation or a warning. A difference of the grade `note` is left out. */
  readonly difference: TrialDifference | undefined;
  /** Whether the trial has reproduced the suspected difference. */
  readonly isRepetition: boolean;
}

/** The pauses before each attempt at an execution. A driver may reconnect only after a delay. */
const retryPausesMs = [0, 50, 250, 1000];
/** How long the service gets to repair a difference by itself. */
const repairMs = 400;

export class TrialRunner {
  readonly references: References;
  readonly oracle: Oracle;
  readonly #context: ExploreContext;
  readonly #prepared: PreparedRequests;
  readonly #subject: Subject;
  /** The indexes of the subject's requests: `[0]` or `[0, 1]`. */
  readonly #allActors: readonly Actor[];

  /** Collects the references. Rejects with an `Unexplorable` if they cannot be used. */
  static async open(
    context: ExploreContext,
    prepared: PreparedRequests,
    planned: PlannedSubject,
    schema: DatabaseSchema,
  ): Promise<TrialRunner> {
    const requests = prepared.participants.actors.map(({ action: { line }, node }, actor) => {
      const { id, action } = planned.requests[actor]!;
      return { id, action, line: line!, node };
    });
    const references = await collectReferences(prepared, planned, schema);
    const runner = new TrialRunner(context, prepared, { id: planned.id, requests }, references);
    requireUsableReferences(references, runner.oracle, planned);
    return runner;
  }

  private constructor(
    context: ExploreContext,
    prepared: PreparedRequests,
    subject: Subject,
    references: References,
  ) {
    this.#context = context;
    this.#prepared = prepared;
    this.#subject = subject;
    this.references = references;
    this.oracle = new Oracle(subject, references);
    this.#allActors = [...subject.requests.keys()];
  }

  /**
   * Records the references in the history, where the checker compares the following trials with
   * them. `isRestarted` says that those trials are to confirm a suspicion after a restart.
   */
  recordReferences(isRestarted: boolean): void {
    const { alone, serial } = this.references;
    // All statements are kept only if the references themselves show a bug, which the report draws.
    const compact = (runs: readonly Observation[]) =>
      this.oracle.serialViolation ? runs : runs.map(withOnlyHttpCalls);
    const references = {
      ...this.references,
      alone: alone.map(compact),
      serial: serial.map(compact),
    };
    this.#context.note('explore-subject', { subject: this.#subject, references, isRestarted });
  }

  /**
   * Runs and records one trial. Resolves to undefined if the disturbance does not fire. `reported`
   * has the keys of known differences, and `suspected` is the difference to reproduce, if any.
   */
  async runTrial(
    disturbance: Disturbance,
    reported: ReadonlySet<string>,
    suspected?: TrialDifference,
  ): Promise<TrialOutcome | undefined> {
    const observed = await this.#executeUntilFired(disturbance);
    if (observed === undefined) return undefined;
    let trial: Trial = { disturbance, observed };
    const initialDifference = this.#judge(trial);
    // A new difference may be temporary, so the service gets time to repair it.
    if (initialDifference && !reported.has(initialDifference.key) && !needsRestart(trial))
      trial = await this.#afterRepair(trial);
    // If the difference remains, see what a client's retry does on top of it.
    if (initialDifference && this.#judge(trial) && !needsRestart(trial)) {
      const retry = await this.#executeUndisturbed({ skipsReset: true });
      trial = { ...trial, again: withOnlyHttpCalls(retry) };
    }
    if (disturbance.kind !== 'race' && !needsRestart(trial))
      trial = await this.#afterRecovery(trial);

    const difference = this.#judge(trial);
    const isRepetition = suspected !== undefined && reproduces(difference, suspected);
    this.#context.note('explore-trial', {
      ...trial,
      // The report draws the statements of the trial that confirms a finding.
      observed: isRepetition ? trial.observed : withOnlyHttpCalls(trial.observed),
      isRepetition,
      ...(difference?.grade === 'violation' && { isViolation: true }),
    });
    return { trial, difference, isRepetition };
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
    for (const ms of retryPausesMs) {
      await this.#pause(ms);
      if (this.oracle.matches(await this.#executeUndisturbed({ skipsChecks: true }))) return;
    }
    const why = `it no longer ends as it did at first: ${outsideStateHint}`;
    throw new Unexplorable('unstable', why);
  }

  /** Repeats the execution until the disturbance happens as planned, or the attempts run out. */
  async #executeUntilFired(disturbance: Disturbance): Promise<Observation | undefined> {
    for (const ms of retryPausesMs) {
      await this.#pause(ms);
      const { observed, hasFired } = await this.#prepared.execute(this.#allActors, { disturbance });
      if (hasFired) return observed;
    }
    return undefined;
  }

  /**
   * Observes the trial again after a pause. The later observation counts only if it shows a repair
   * or a crash. Otherwise it would merely add what the service's timers have written.
   */
  async #afterRepair(trial: Trial): Promise<Trial> {
    const observed = await this.#prepared.observeAgain(trial.observed, repairMs);
    const later = { ...trial, observed };
    return this.#judge(later) === undefined || needsRestart(later) ? later : trial;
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
      if (this.oracle.matches(probe)) return trial;
      // The service works, but differs from its references. That is drift, and not an outage.
      if (replies[0]!.outcome === 'accepted' || replies[0]!.outcome === 'refused') {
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

  #judge(trial: Trial): TrialDifference | undefined {
    const difference = this.oracle.judge(trial);
    return difference?.grade === 'note' ? undefined : difference;
  }

  async #pause(ms: number): Promise<void> {
    if (ms > 0) await sleep(this.#context.clock, ms * nsPerMs, this.#context.signal);
  }
}

/** Whether the trial left the service crashed, hanging or unrecovered. */
export const needsRestart = ({ observed, again, unrecovered }: Trial): boolean =>
  (unrecovered ?? observed.crash ?? again?.crash) !== undefined ||
  observed.replies.some((reply) => reply?.outcome === 'timeout');

/** Any violation confirms a suspected one, because the same trial may break another rule. */
const reproduces = (found: TrialDifference | undefined, suspected: TrialDifference): boolean =>
  found?.key === suspected.key || (found?.grade === 'violation' && suspected.grade === 'violation');

/** Keeps the history small. The HTTP calls stay, because the oracle looks for repeated calls. */
const withOnlyHttpCalls = (observed: Observation): Observation => ({
  ...observed,
  statements: observed.statements.filter(({ protocol }) => isServiceCall(protocol)),
});
