/**
 * Runs one round of a subject's trials, and confirms what they find. A subject is one request or a
 * pair. A trial runs it with a disturbance (a failure or a race), and a difference is how the
 * result departs from the references, the undisturbed runs. A difference is graded as a violation
 * or a warning. The first of the two rounds runs mainly the likeliest trials.
 *
 * The work is divided into passes. A pass prepares the requests, collects their references, and
 * runs trials from the queue. A new violation might come from what earlier trials left in the
 * service's memory, so it is only a suspicion at first. It ends the pass, the service is restarted,
 * and the next pass repeats the trial, with new ids and references, before it continues the queue.
 */
import type { TrialDifference } from '../../checkers/explore/oracle.ts';
import type { Disturbance } from '../core/model/explore.ts';
import { describeUnreadLink } from './blind-spots.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import type { PreparedRequests } from './prepared-requests.ts';
import type { RequestPreparer } from './request-preparer.ts';
import { Unexplorable } from './seams.ts';
import type { TrialQueue } from './trial-queue.ts';
import { needsRestart, type TrialOutcome, TrialRunner } from './trial-runner.ts';

/** What the runners of all subjects share. */
export interface SharedExploration {
  readonly context: ExploreContext;
  readonly preparer: RequestPreparer;
  readonly schema: DatabaseSchema;
  /** The names of the read-only actions. */
  readonly readers: readonly string[];
  /** The keys of the differences that need no further confirmation. */
  readonly reported: Set<string>;
  /** Records why a subject cannot pass. Its trials may continue. */
  readonly markInconclusive: (subject: string, type: string, why: string) => void;
  readonly onTrial: (subject: string) => void;
  readonly isOutOfTime: () => boolean;
}

/** A difference that must be reproduced after a restart. */
interface Suspicion {
  readonly difference: TrialDifference;
  /** Absent if a serial run showed the difference. */
  readonly disturbance?: Disturbance;
}

type NextStep = 'continue' | 'restart';

/** How often a trial is repeated to reproduce its difference. */
const repetitionsMax = 3;
/**
 * How often to collect references that turn out unstable. A timer of the service may disturb them,
 * and a cold instance may do extra work.
 */
const referenceAttemptsMax = 3;

export class SubjectRunner {
  readonly #shared: SharedExploration;
  readonly #queue: TrialQueue;
  readonly #isFirstRound: boolean;
  #suspicion: Suspicion | undefined;
  /** Whether the current pass has usable references. Until then, it may be retried. */
  #hasReferences = false;

  constructor(shared: SharedExploration, queue: TrialQueue, isFirstRound: boolean) {
    this.#shared = shared;
    this.#queue = queue;
    this.#isFirstRound = isFirstRound;
  }

  /** Rejects with an `Unexplorable` if the subject must be given up. */
  async run(): Promise<void> {
    let next = await this.#runPassWithRetries();
    while (next === 'restart') {
      await this.#shared.context.restart();
      next = await this.#runPassAfterRestart();
    }
  }

  /**
   * A restart may have ended the clients' sessions. They log in again only if the pass fails
   * without that, because a login changes the databases.
   */
  async #runPassAfterRestart(): Promise<NextStep> {
    try {
      return await this.#runPassWithRetries();
    } catch (error) {
      if (!(error instanceof Unexplorable) || this.#hasReferences) throw error;
      this.#shared.context.requests.logOut();
      return this.#runPassWithRetries();
    }
  }

  /** Runs a pass, and starts it again if its references disagree with each other. */
  async #runPassWithRetries(): Promise<NextStep> {
    for (let attempt = 1; ; attempt++)
      try {
        this.#hasReferences = false;
        return await this.#runPass();
      } catch (error) {
        const isUnstable = error instanceof Unexplorable && error.type === 'unstable';
        if (!isUnstable || this.#hasReferences || attempt === referenceAttemptsMax) throw error;
      }
  }

  async #runPass(): Promise<NextStep> {
    const { preparer, readers } = this.#shared;
    const { requests, isDuplicate } = this.#queue.subject;
    // A duplicate is the first request sent again, so it needs no preparation of its own.
    const paths = isDuplicate ? requests.slice(0, 1) : requests;
    const quietMs = Math.max(...requests.map((request) => request.quietMs));
    const fillsCaches = !requests.some(({ isRead }) => isRead);
    const setup = { paths, isDuplicate, readers, fillsCaches, quietMs };
    const next = await preparer.withPreparedRequests(setup, (prepared) =>
      this.#runTrials(prepared).finally(() => {
        for (const link of prepared.unreadLinks)
          this.#markInconclusive('unread-link', describeUnreadLink(link));
      }),
    );
    if (next !== undefined) return next;
    // An action ended before its request. That is normal only for a pair that has never run: one
    // action's earlier requests may stop the other's, so that the two cannot race at all.
    if (paths.length === 1 || this.#queue.coverage.tried > 0 || this.#suspicion)
      throw new Unexplorable('unreached', 'its action no longer gets as far as this request');
    this.#queue.clear();
    return 'continue';
  }

  /**
   * The body of a pass: collects references, confirms a pending suspicion, and works off the queue.
   */
  async #runTrials(prepared: PreparedRequests): Promise<NextStep> {
    const { context, schema, reported, isOutOfTime } = this.#shared;
    const runner = await TrialRunner.open(context, prepared, this.#queue.subject, schema);
    this.#hasReferences = true;
    this.#queue.plan(runner.references);
    if (this.#suspicion !== undefined && (await this.#confirmSuspicion(runner)) === 'restart')
      return 'restart';

    // The argument says whether the trials that follow confirm a suspicion after a restart.
    runner.recordReferences(false);
    const { serialViolation } = runner.oracle;
    if (serialViolation !== undefined && !reported.has(serialViolation.key)) {
      this.#suspicion = { difference: serialViolation };
      return 'restart';
    }
    while (!isOutOfTime()) {
      const disturbance = this.#queue.peek(this.#isFirstRound);
      if (disturbance === undefined) break;
      if ((await this.#runNextTrial(runner, disturbance)) === 'restart') return 'restart';
    }
    // The trials prove nothing if the undisturbed requests no longer end like their references.
    await runner.checkDrift();
    return 'continue';
  }

  async #runNextTrial(runner: TrialRunner, disturbance: Disturbance): Promise<NextStep> {
    const outcome = await runner.runTrial(disturbance, this.#shared.reported);
    this.#queue.markDone(outcome?.trial.observed);
    this.#shared.onTrial(this.#queue.subject.id);
    if (outcome === undefined) {
      const why = `a trial did not take effect at ${runner.describeTarget(disturbance)}`;
      this.#markInconclusive('not-fired', why);
      return 'continue';
    }
    if (outcome.trial.observed.isUnsettled) {
      const why = 'explore.settled did not come true: raise --recovery-bound-seconds';
      this.#markInconclusive('unsettled', why);
    }
    return this.#followUp(runner, disturbance, outcome);
  }

  /**
   * Acts on a trial's difference. A new violation becomes the suspicion. A new warning needs no
   * restart, but must show twice in a row, because a timer of the service may have caused it.
   */
  async #followUp(
    runner: TrialRunner,
    disturbance: Disturbance,
    first: TrialOutcome,
  ): Promise<NextStep> {
    const { reported } = this.#shared;
    let outcome: TrialOutcome | undefined = first;
    for (let repetitions = 0; outcome !== undefined; repetitions++) {
      const { trial, difference, isRepetition }: TrialOutcome = outcome;
      // `isRepetition` means that this run has reproduced the difference of the previous one.
      if (isRepetition) this.#report(difference!);
      if (difference === undefined || reported.has(difference.key))
        return needsRestart(trial) ? 'restart' : 'continue';
      if (difference.grade === 'violation' || needsRestart(trial)) {
        this.#suspicion = { difference, disturbance };
        return 'restart';
      }
      if (repetitions === repetitionsMax) break;
      outcome = await runner.runTrial(disturbance, reported, difference);
    }
    const why = `a trial at ${runner.describeTarget(disturbance)} ends differently each time`;
    this.#markInconclusive('not-repeated', why);
    return 'continue';
  }

  /** Tries to reproduce the suspicion on the restarted service, and reports it if that works. */
  async #confirmSuspicion(runner: TrialRunner): Promise<NextStep> {
    const { difference: suspected, disturbance } = this.#suspicion!;
    this.#suspicion = undefined;
    runner.recordReferences(true);
    if (disturbance === undefined) {
      this.#conclude(suspected, runner.oracle.serialViolation);
      // A serial violation that comes and goes would otherwise cause restarts without end.
      this.#shared.reported.add(suspected.key);
      return 'continue';
    }
    let reproduced: TrialDifference | undefined;
    let mustRestart = false;
    for (let attempt = 0; attempt < repetitionsMax && !reproduced && !mustRestart; attempt++) {
      const outcome = await runner.runTrial(disturbance, this.#shared.reported, suspected);
      if (outcome?.isRepetition) reproduced = outcome.difference;
      mustRestart = outcome !== undefined && needsRestart(outcome.trial);
    }
    this.#conclude(suspected, reproduced);
    return mustRestart ? 'restart' : 'continue';
  }

  #conclude(suspected: TrialDifference, reproduced: TrialDifference | undefined): void {
    if (reproduced !== undefined) return this.#report(reproduced);
    const why = `this was seen once, but not on restarted instances: ${suspected.summary}`;
    this.#markInconclusive('not-repeated', why);
  }

  #report({ grade, key, summary }: TrialDifference): void {
    const { reported, context } = this.#shared;
    if (grade !== 'note' && !reported.has(key)) context.onFinding(grade, summary);
    reported.add(key);
  }

  #markInconclusive(type: string, why: string): void {
    this.#shared.markInconclusive(this.#queue.subject.id, type, why);
  }
}
