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
import { type Disturbance, isInjectedFailure } from '../core/model/explore.ts';
import { combineWork } from './background-work.ts';
import { describeStrayCrash, describeUnreadLink } from './blind-spots.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import type { Preparer, RequestSetup } from './request-preparer.ts';
import { Unexplorable } from './seams.ts';
import type { TrialQueue } from './trial-queue.ts';
import { type TrialOutcome, TrialRunner } from './trial-runner.ts';

/** What the runners of all subjects share. */
export interface SharedExploration {
  readonly context: ExploreContext;
  readonly preparer: Preparer;
  readonly schema: DatabaseSchema;
  /** The names of the read-only actions. */
  readonly readers: readonly string[];
  /** Collects the readers whose results have shown the effect of a subject. */
  readonly provenReaders: Set<string>;
  /** The keys of the differences that need no further confirmation. */
  readonly reported: Set<string>;
  /** Records why a subject cannot pass. Its trials may continue. */
  readonly markInconclusive: (subject: string, type: string, why: string) => void;
  /** Records background work of a subject that could not be tested, once for each reason. */
  readonly markUntested: (subject: string, why: string) => void;
  /** Whether an unread link only carries messages to workers. */
  readonly isLinkToBroker: (link: string) => boolean;
  readonly onTrial: (subject: string) => void;
  readonly isOutOfTime: () => boolean;
}

/** A difference that must be reproduced after a restart. */
interface Suspicion {
  readonly difference: TrialDifference;
  /** Absent if a serial run showed the difference. */
  readonly disturbance?: Disturbance;
  /** See `TrialOutcome.mayBeNoise`. */
  readonly mayBeNoise: boolean;
}

/** A restart ends the pass. It has no suspicion if a trial only left the service broken. */
type NextStep =
  | { readonly kind: 'continue' }
  | { readonly kind: 'restart'; readonly suspicion?: Suspicion };

/** A pass that fails before it has usable references has run no trial, so it can be retried. */
type PassResult = NextStep | { readonly kind: 'setup-failed'; readonly error: Unexplorable };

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

  constructor(shared: SharedExploration, queue: TrialQueue, isFirstRound: boolean) {
    this.#shared = shared;
    this.#queue = queue;
    this.#isFirstRound = isFirstRound;
  }

  /** Rejects with an `Unexplorable` if the subject must be given up. */
  async run(): Promise<void> {
    const { context } = this.#shared;
    let result = await this.#runPassUntilStable(undefined);
    while (result.kind === 'restart') {
      const suspicion: Suspicion | undefined = result.suspicion;
      await context.scheduler.withoutTimers(context.restart);
      result = await this.#runPassUntilStable(suspicion);
      if (result.kind === 'setup-failed') {
        // The restart may have ended the clients' sessions. They log in again only as a last
        // resort, because a login changes the databases.
        context.requests.logOut();
        result = await this.#runPassUntilStable(suspicion);
      }
    }
    if (result.kind === 'setup-failed') throw result.error;
  }

  /** Runs a pass, and starts it again if its references disagree with each other. */
  async #runPassUntilStable(suspicion: Suspicion | undefined): Promise<PassResult> {
    for (let attempt = 1; ; attempt++) {
      const result = await this.#runPass(suspicion);
      const isUnstable = result.kind === 'setup-failed' && result.error.type === 'unstable';
      if (!isUnstable || attempt === referenceAttemptsMax) return result;
    }
  }

  /** Prepares the requests, collects their references, and runs trials. */
  async #runPass(suspicion: Suspicion | undefined): Promise<PassResult> {
    const { context, preparer, schema } = this.#shared;
    const setup = this.#requestSetup();
    let isSetUp = false;
    try {
      const next = await preparer.withPreparedRequests(setup, async (prepared) => {
        try {
          const runner = await TrialRunner.open(context, prepared, this.#queue.subject, schema);
          isSetUp = true;
          return await this.#runTrials(runner, suspicion);
        } finally {
          for (const link of prepared.unreadLinks)
            if (!this.#shared.isLinkToBroker(link))
              this.#markInconclusive('unread-link', describeUnreadLink(link));
          for (const crash of prepared.unreportedCrashes)
            this.#markInconclusive('crash', describeStrayCrash(crash));
        }
      });
      return next ?? this.#handleUnreachedRequest(setup, suspicion);
    } catch (error) {
      if (error instanceof Unexplorable && !isSetUp) return { kind: 'setup-failed', error };
      throw error;
    }
  }

  #requestSetup(): RequestSetup {
    const { readers } = this.#shared;
    const { requests, isDuplicate } = this.#queue.subject;
    // A duplicate is the first request sent again, so it needs no preparation of its own.
    const paths = isDuplicate ? requests.slice(0, 1) : requests;
    const quietMs = Math.max(...requests.map((request) => request.quietMs));
    const fillsCaches = !requests.some(({ isRead }) => isRead);
    const work = combineWork(requests.flatMap((request) => request.work ?? []));
    return { paths, isDuplicate, readers, fillsCaches, quietMs, work };
  }

  /**
   * Handles an action that ended before its request. That is normal only for a pair that has never
   * run: one action's earlier requests may stop the other's, so that the two cannot race at all.
   */
  #handleUnreachedRequest({ paths }: RequestSetup, suspicion: Suspicion | undefined): PassResult {
    const hasRunBefore = this.#queue.coverage.tried > 0 || suspicion !== undefined;
    if (paths.length === 1 || hasRunBefore) {
      const why = 'its action no longer gets as far as this request';
      return { kind: 'setup-failed', error: new Unexplorable('unreached', why) };
    }
    this.#queue.clear();
    return { kind: 'continue' };
  }

  /** Confirms the previous pass's suspicion, if there is one, and then works off the queue. */
  async #runTrials(runner: TrialRunner, suspicion: Suspicion | undefined): Promise<NextStep> {
    this.#queue.plan(runner.references);
    for (const name of runner.oracle.affectedReads) this.#shared.provenReaders.add(name);
    if (suspicion !== undefined) {
      const next = await this.#confirmSuspicion(runner, suspicion);
      if (next.kind === 'restart') return next;
    }
    return this.#runQueue(runner);
  }

  async #runQueue(runner: TrialRunner): Promise<NextStep> {
    const { reported, isOutOfTime } = this.#shared;
    runner.recordReferences('new-trials');
    const serialViolation = runner.oracle.serialViolations.find(({ key }) => !reported.has(key));
    if (serialViolation !== undefined)
      return { kind: 'restart', suspicion: { difference: serialViolation, mayBeNoise: true } };
    while (!isOutOfTime()) {
      const disturbance = this.#queue.peek(this.#isFirstRound);
      if (disturbance === undefined) break;
      const next = await this.#runNextTrial(runner, disturbance);
      if (next.kind === 'restart') return next;
    }
    // The trials prove nothing if the undisturbed requests no longer end like their references.
    await runner.checkDrift();
    return { kind: 'continue' };
  }

  async #runNextTrial(runner: TrialRunner, disturbance: Disturbance): Promise<NextStep> {
    const { context, reported, markUntested } = this.#shared;
    const { id } = this.#queue.subject;
    const outcome = await runner.runTrial(disturbance, reported);
    // Workers run on their own time, so a trial cannot always reach their statements.
    const isOfWork =
      disturbance.kind === 'race' ? disturbance.stallsJob : !isInjectedFailure(disturbance);
    if (outcome === undefined && isOfWork) {
      this.#queue.drop();
      markUntested(
        id,
        `a ${disturbance.kind} did not take effect at ${runner.describeTarget(disturbance)}`,
      );
      return { kind: 'continue' };
    }
    this.#queue.markDone(outcome?.trial.observed);
    this.#shared.onTrial(id);
    if (outcome === undefined) {
      const why = `a trial did not take effect at ${runner.describeTarget(disturbance)}`;
      this.#markInconclusive('not-fired', why);
      return { kind: 'continue' };
    }
    const { isUnsettled } = outcome.trial.observed;
    const isViolation = outcome.differences[0]?.grade === 'violation';
    if ((outcome.isWaiting && !isViolation) || (isUnsettled && isOfWork)) {
      const why = `the retry of interrupted work, which did not come within ${context.boundMs / 1000} s`;
      markUntested(id, `${why}: shorten its lease, or raise --recovery-bound-seconds`);
    } else if (isUnsettled) {
      const why = 'explore.settled did not come true: raise --recovery-bound-seconds';
      this.#markInconclusive('unsettled', why);
    }
    return this.#followUp(runner, disturbance, outcome);
  }

  /**
   * Acts on a trial's worst new difference. A violation becomes the suspicion, and so does a
   * warning if the service needs a restart anyway. Any other warning must show twice in a row,
   * because a timer of the service may have caused it. It is then reported, and otherwise dropped.
   * Either way the next iteration handles only what else the repetition has shown.
   */
  async #followUp(
    runner: TrialRunner,
    disturbance: Disturbance,
    first: TrialOutcome,
  ): Promise<NextStep> {
    const { reported } = this.#shared;
    let outcome = first;
    for (let repetitions = 0; ; repetitions++) {
      const difference = outcome.differences.find(({ key }) => !reported.has(key));
      // Nothing is new: the last warning has been reported, or it did not repeat.
      if (difference === undefined) return restartIfBroken(outcome);
      if (difference.grade === 'violation' || outcome.mustRestart)
        return {
          kind: 'restart',
          suspicion: { difference, disturbance, mayBeNoise: outcome.mayBeNoise },
        };

      if (repetitions === repetitionsMax) break;
      const repeated = await runner.runTrial(disturbance, reported, difference);
      if (repeated === undefined) break;
      if (repeated.hasReproduced)
        this.#report(repeated.differences.filter(({ grade }) => grade === 'warning'));
      outcome = repeated;
    }
    const why = `a trial at ${runner.describeTarget(disturbance)} ends differently each time`;
    this.#markInconclusive('not-repeated', why);
    return { kind: 'continue' };
  }

  /** Tries to reproduce the suspicion on the restarted service, and reports it if that works. */
  async #confirmSuspicion(runner: TrialRunner, suspicion: Suspicion): Promise<NextStep> {
    const { difference: suspected, disturbance } = suspicion;
    if (suspicion.mayBeNoise) await runner.extendReferences();
    runner.recordReferences('confirmation');
    if (disturbance === undefined) {
      this.#reportOrMarkUnconfirmed(suspected, runner.oracle.serialViolations);
      // A serial violation that comes and goes would otherwise cause restarts without end.
      this.#shared.reported.add(suspected.key);
      return { kind: 'continue' };
    }
    let reproduced: readonly TrialDifference[] | undefined;
    let mustRestart = false;
    for (let attempt = 0; attempt < repetitionsMax && !reproduced && !mustRestart; attempt++) {
      const outcome = await runner.runTrial(disturbance, this.#shared.reported, suspected);
      if (outcome?.hasReproduced) reproduced = outcome.differences;
      mustRestart = outcome?.mustRestart === true;
    }
    this.#reportOrMarkUnconfirmed(suspected, reproduced);
    return mustRestart ? { kind: 'restart' } : { kind: 'continue' };
  }

  #reportOrMarkUnconfirmed(
    suspected: TrialDifference,
    reproduced: readonly TrialDifference[] = [],
  ): void {
    if (reproduced.length > 0) return this.#report(reproduced);
    const why = `this was seen once, but not on restarted instances: ${suspected.summary}`;
    this.#markInconclusive('not-repeated', why);
  }

  /** Takes the confirmed differences of one trial, and announces the worst new one. */
  #report(differences: readonly TrialDifference[]): void {
    const { reported, context } = this.#shared;
    const worst = differences.find(({ key }) => !reported.has(key));
    if (worst !== undefined) context.onFinding(worst.grade, worst.summary);
    for (const { key } of differences) reported.add(key);
  }

  #markInconclusive(type: string, why: string): void {
    this.#shared.markInconclusive(this.#queue.subject.id, type, why);
  }
}

const restartIfBroken = ({ mustRestart }: TrialOutcome): NextStep =>
  mustRestart ? { kind: 'restart' } : { kind: 'continue' };
