/**
 * Decides whose trials run next. Every subject gets its likeliest trial before any gets its second,
 * so that a time limit leaves no subject untried for the sake of another. Suspicions are confirmed
 * after a round, when the time is about to run out, or when the service needs a restart anyway.
 */
import { clockMs } from '../../core/time.ts';
import { isConfirmationDue, restartAndConfirm } from './confirmation.ts';
import type { SharedExploration } from './pass.ts';
import { SubjectRunner } from './subject-runner.ts';
import type { Round, TrialQueue } from './trial-queue.ts';

/** With so few trials left, the suspicions of a round wait for those of the next. */
const fewTrials = 50;
/** A pass costs about as much as this many trials, for its preparation and references. */
const trialsPerPass = 4;

export class Rounds {
  /** The subject whose pass is running. */
  running: TrialQueue | undefined;
  readonly #shared: SharedExploration;
  readonly #queues: readonly TrialQueue[];
  /** The subjects that have trials left, or that have had no pass to check their serial runs. */
  readonly #unfinished: Set<TrialQueue>;
  readonly #startMs: number;
  #passes = 0;

  constructor(shared: SharedExploration, queues: readonly TrialQueue[]) {
    this.#shared = shared;
    this.#queues = queues;
    this.#unfinished = new Set(queues);
    this.#startMs = clockMs(shared.context.clock);
  }

  /** Asks `needsNewPlan` before each subject. No suspicion is pending when this resolves. */
  async run(needsNewPlan: () => Promise<boolean>): Promise<'done' | 'replan'> {
    const outcome = await this.#runRounds(needsNewPlan);
    await this.#confirm();
    return outcome;
  }

  /** Undefined until a few passes have shown the rate. */
  estimateSecondsLeft(): number | undefined {
    const tried = this.#queues.reduce((sum, { coverage }) => sum + coverage.tried, 0);
    if (tried < 3) return undefined;
    const done = tried + trialsPerPass * this.#passes;
    const left = this.#trialsLeft + trialsPerPass * this.#unfinished.size;
    return ((clockMs(this.#shared.context.clock) - this.#startMs) * left) / done / 1000;
  }

  get #trialsLeft(): number {
    return this.#unfinished.values().reduce((sum, { dueCount }) => sum + dueCount, 0);
  }

  async #runRounds(needsNewPlan: () => Promise<boolean>): Promise<'done' | 'replan'> {
    const { budget, context } = this.#shared;
    // A first pass has too few trials to collect a subject's references twice.
    const isFirstPass = context.settings.depth === 'first';
    // Each round collects the references again. Only a time limit makes a third one worth that.
    const rounds: Round[] =
      budget.leftMs === Infinity ? ['first', 'rest'] : ['first', 'likely', 'rest'];
    for (const round of rounds) {
      const queues = [...this.#unfinished].filter(
        (queue) => round === 'first' || queue.peek(round) !== undefined,
      );
      for (const queue of queues) {
        if (await needsNewPlan()) return 'replan';
        if (budget.isSpent) return 'done';
        const isLastSubject = this.#unfinished.size === 1;
        await this.#runSubject(queue, isFirstPass || isLastSubject ? 'rest' : round);
      }
      if (this.#trialsLeft > fewTrials) await this.#confirm();
    }
    return 'done';
  }

  /** Runs the subject's trials of this round, in several passes if restarts come between them. */
  async #runSubject(queue: TrialQueue, round: Round): Promise<void> {
    const shared = this.#shared;
    const { id } = queue.subject;
    try {
      do {
        if (isConfirmationDue(shared)) await this.#confirm();
        if (shared.budget.isSpent) return;
        shared.showProgress(id);
        this.running = queue;
        this.#passes += 1;
        const next = await new SubjectRunner(shared, queue, round).run();
        this.running = undefined;
        if (next === 'restart') await restartAndConfirm(shared, id);
      } while (queue.peek(round) !== undefined);
      if (queue.isEmpty) this.#unfinished.delete(queue);
    } catch (error) {
      shared.giveUp(id, error);
      this.running = undefined;
      this.#unfinished.delete(queue);
    }
  }

  async #confirm(): Promise<void> {
    const [first] = this.#shared.suspicions.pending;
    if (first !== undefined) await restartAndConfirm(this.#shared, first.queue.subject.id);
  }
}
