/**
 * Runs one pass (`pass.ts`) of a subject's trials, and acts on what they find. A subject is one
 * request or a pair. A trial runs it with a disturbance (a failure or a race), and a difference is
 * how the result departs from the references, the undisturbed runs. A difference is graded as a
 * violation or a warning. A warning is repeated at once, and a violation becomes a suspicion, which
 * waits for the next restart of the service.
 */
import type { TrialDifference } from '../../../checkers/explore/oracle.ts';
import {
  type Actor,
  type Disturbance,
  isInjectedFailure,
  type References,
} from '../../core/model/explore.ts';
import { clockMs } from '../../core/time.ts';
import { isConfirmationDue, repetitionsMax } from './confirmation.ts';
import { runPass, type SharedExploration } from './pass.ts';
import { Unexplorable } from './seams.ts';
import { leaderOf, type Round, type TrialQueue } from './trial-queue.ts';
import type { TrialOutcome, TrialRunner } from './trial-runner.ts';
import { repairWatchMs } from './work-watcher.ts';

/** A restart ends the pass. The service is broken, or the suspicions cannot wait any longer. */
type NextStep = 'continue' | 'restart';

/** A confirmation extends its references, so it takes this multiple of the time to collect them. */
const confirmationFactor = 4;

export class SubjectRunner {
  readonly #shared: SharedExploration;
  readonly #queue: TrialQueue;
  readonly #round: Round;
  /** How long the preparation and the references took. */
  #setupMs = 0;

  constructor(shared: SharedExploration, queue: TrialQueue, round: Round) {
    this.#shared = shared;
    this.#queue = queue;
    this.#round = round;
  }

  /** Rejects with an `Unexplorable` if the subject must be given up. */
  async run(): Promise<NextStep> {
    const { clock } = this.#shared.context;
    const { subject, coverage } = this.#queue;
    const startMs = clockMs(clock);
    try {
      return await runPass(this.#shared, {
        subject,
        leadersIn: (references) => this.#leadersIn(references),
        runTrials: (runner) => {
          this.#setupMs = clockMs(clock) - startMs;
          return this.#runQueue(runner);
        },
      });
    } catch (error) {
      // An action may end before its request, but only in a pair that has never run: one action's
      // earlier requests may stop the other's, so that the two cannot race at all.
      const isUnreached = error instanceof Unexplorable && error.type === 'unreached';
      const isNewPair = subject.requests.length > 1 && !subject.isDuplicate && coverage.tried === 0;
      if (!isUnreached || !isNewPair) throw error;
      this.#queue.clear();
      return 'continue';
    }
  }

  /** Plans the trials from these references, and returns the actors that go first in them. */
  #leadersIn(references: References): Actor[] {
    this.#queue.plan(references);
    const due = this.#queue.dueIn(this.#round);
    return due.length > 0 ? due.map((disturbance) => leaderOf(disturbance)) : [0];
  }

  async #runQueue(runner: TrialRunner): Promise<NextStep> {
    const { suspicions, provenReaders, budget } = this.#shared;
    const queue = this.#queue;
    queue.plan(runner.references);
    for (const name of runner.oracle.affectedReads) provenReaders.add(name);
    runner.recordReferences();
    const costMs = confirmationFactor * this.#setupMs;
    suspicions.add({
      queue,
      differences: runner.oracle.serialViolations,
      mayBeNoise: true,
      costMs,
    });
    let next: NextStep = 'continue';
    while (next === 'continue' && !budget.isSpent) {
      const disturbance = queue.peek(this.#round);
      if (disturbance === undefined) break;
      if (isConfirmationDue(this.#shared, this.#longestWaitMs(disturbance))) next = 'restart';
      else if ((await this.#runNextTrial(runner, disturbance)) === 'restart') return 'restart';
    }
    // The trials prove nothing if the undisturbed requests no longer end like their references.
    await runner.checkDrift();
    runner.recordReferences();
    return next;
  }

  /** How long the trial may wait for work that it has interrupted. */
  #longestWaitMs({ kind }: Disturbance): number {
    const { boundMs } = this.#shared.context;
    if (kind === 'kill') return 2 * (this.#shared.restarts.durationMs + boundMs) + repairWatchMs;
    return this.#queue.subject.requests.some(({ work }) => work?.pace) ? boundMs : 0;
  }

  async #runNextTrial(runner: TrialRunner, disturbance: Disturbance): Promise<NextStep> {
    const { context, suspicions, markUntested } = this.#shared;
    const { id } = this.#queue.subject;
    const startMs = clockMs(context.clock);
    const outcome = await runner.runTrial(disturbance, suspicions.known);
    const trialMs = clockMs(context.clock) - startMs;
    // Workers run on their own time, so a trial cannot always reach their statements.
    const isOfWork =
      disturbance.kind === 'race' ? disturbance.stallsJob : !isInjectedFailure(disturbance);
    if (outcome === undefined && isOfWork) {
      this.#queue.drop();
      markUntested(
        id,
        `a ${disturbance.kind} did not take effect at ${runner.describeTarget(disturbance)}`,
      );
      return 'continue';
    }
    this.#queue.markDone(outcome?.trial.observed);
    this.#shared.showProgress(id);
    if (outcome === undefined) {
      const why = `a trial did not take effect at ${runner.describeTarget(disturbance)}`;
      this.#markInconclusive('not-fired', why);
      return 'continue';
    }
    const { isUnsettled } = outcome.trial.observed;
    const hasViolation = outcome.differences.some(isViolation);
    if ((outcome.isWaiting && !hasViolation) || (isUnsettled && isOfWork)) {
      const why = `the retry of interrupted work, which did not come within ${context.boundMs / 1000} s`;
      markUntested(id, `${why}: shorten its lease, or raise --recovery-bound-seconds`);
    } else if (isUnsettled) {
      const why = 'explore.settled did not become true: raise --recovery-bound-seconds';
      this.#markInconclusive('unsettled', why);
    }
    return this.#followUp(runner, outcome, confirmationFactor * this.#setupMs + trialMs);
  }

  /**
   * Acts on a trial's differences. Violations become a suspicion, and so do warnings if the service
   * needs a restart anyway. Any other new warning must show twice in a row, because a timer of the
   * service may have caused it. It is then reported, and otherwise dropped. Either way the next
   * iteration handles only what else the repetition has shown.
   */
  async #followUp(runner: TrialRunner, first: TrialOutcome, costMs: number): Promise<NextStep> {
    const { suspicions } = this.#shared;
    const { disturbance } = first.trial;
    let outcome = first;
    for (let repetitions = 0; ; repetitions++) {
      const { differences, mustRestart, mayBeNoise } = outcome;
      const { known } = suspicions;
      const difference = differences.find(({ key }) => !known.has(key));
      const suspected = mustRestart ? differences : differences.filter(isViolation);
      suspicions.add({
        queue: this.#queue,
        differences: suspected,
        disturbance,
        mayBeNoise,
        costMs,
      });
      if (mustRestart) return 'restart';
      // Nothing is new: the last warning has been reported, or it did not repeat.
      if (difference === undefined) return 'continue';
      // The violation may have damaged the service's memory, which would spoil the next trials.
      if (isViolation(difference)) return (await runner.endsAsUsual()) ? 'continue' : 'restart';

      if (repetitions === repetitionsMax) break;
      const repeated = await runner.runTrial(disturbance, suspicions.known, difference);
      if (repeated === undefined) break;
      if (repeated.hasReproduced)
        suspicions.report(repeated.differences.filter((each) => !isViolation(each)));
      outcome = repeated;
    }
    const why = `a trial at ${runner.describeTarget(disturbance)} ends differently each time`;
    this.#markInconclusive('not-repeated', why);
    return 'continue';
  }

  #markInconclusive(type: string, why: string): void {
    this.#shared.markInconclusive(this.#queue.subject.id, type, why);
  }
}

const isViolation = ({ grade }: TrialDifference): boolean => grade === 'violation';
