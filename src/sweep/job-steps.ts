/** The steps of a job that no job has begun yet. It asks for them one at a time (ADR 52). */
import type { WorkEstimate } from '../run/shards/division.ts';
import type { Job } from '../run/shards/job.ts';
import { workOf } from './planner/work.ts';
import type { SweepState } from './state.ts';
import { isClosing } from './step-spec.ts';
import type { Step } from './step.ts';
import type { Timings } from './timings.ts';

/** A step must know the next, which decides whether its fault may last. */
const stepsAhead = 2;

interface JobContext {
  readonly job: Job;
  readonly state: Pick<SweepState, 'note'>;
  readonly timings: Timings;
  /** The points and trials that come with bundles. Some of those bundles have no step. */
  readonly implied: readonly WorkEstimate[];
}

export class JobSteps {
  /** The job's part of the work that is left, as of its last request. */
  workLeft: number | undefined;
  readonly #context: JobContext;
  #waiting: readonly Step[];
  #bundlesWithoutSteps: readonly string[];
  /** Steps of other jobs that this one may have to repeat for what they measure. */
  #measuring: readonly Step[] = [];

  constructor(context: JobContext, steps: readonly Step[]) {
    this.#context = context;
    this.#waiting = steps;
    const withSteps = new Set(steps.map((step) => workOf(step).bundle));
    const all = new Set(context.implied.map(({ bundle }) => bundle));
    this.#bundlesWithoutSteps = [...all.difference(withSteps)];
  }

  get waiting(): readonly Step[] {
    return this.#waiting;
  }

  /** Adds to the job's own steps, but none of the closing ones: its points come before those. */
  async fill(own: Step[]): Promise<void> {
    const isDue = (step: Step): boolean => !isClosing(step);
    const hasDue = (): boolean => this.#waiting.some(isDue) || this.#bundlesWithoutSteps.length > 0;
    while (own.length < stepsAhead && hasDue()) await this.#ask(own, isDue);
  }

  /** Adds one closing step, unless other jobs have them all. */
  async fillWithClosing(own: Step[]): Promise<void> {
    await this.#ask(own, isClosing);
  }

  async #ask(own: Step[], isDue: (step: Step) => boolean): Promise<void> {
    const { job, timings, implied } = this.#context;
    const due = this.#waiting.filter(isDue);
    const bare = this.#bundlesWithoutSteps;
    const assignment = await job.next({
      due: [...due.map(workOf), ...bare.map((bundle) => ({ bundle, seconds: 0 }))],
      later: this.#waiting.filter((step) => !isDue(step)).map(workOf),
      implied: [...own.map(workOf), ...implied],
      timings: timings.measured,
    });
    const { index, taken } = assignment;
    this.workLeft = assignment.workLeft;
    for (const measured of assignment.timings) timings.adopt(measured);
    const given = index === undefined ? undefined : due[index];
    this.#waiting = this.#waiting.filter((step) => step !== given);
    this.#bundlesWithoutSteps = bare.filter((bundle) => index !== undefined && !job.has(bundle));
    this.#cede(
      this.#waiting.filter(
        (step) => taken.includes(workOf(step).bundle) || (index === undefined && isDue(step)),
      ),
    );
    own.push(...this.#takeRepetitions(), ...(given ? [given] : []));
  }

  #cede(steps: readonly Step[]): void {
    if (steps.length === 0) return;
    this.#waiting = this.#waiting.filter((step) => !steps.includes(step));
    this.#measuring = [...this.#measuring, ...steps.filter(({ measures }) => measures)];
    this.#context.state.note('sweep-ceded', { steps: steps.map(({ name }) => name.id) });
  }

  /**
   * Later faults must outlast a failover, which another job may not have measured yet. And the
   * calls of an ordinary start would count as a recovery's in a cluster that has seen none.
   */
  #takeRepetitions(): Step[] {
    const { job, timings, implied } = this.#context;
    const hasPoints = implied.some(({ bundle }) => job.has(bundle));
    const repeated = this.#measuring.filter(({ measures, role }) =>
      measures === 'failover' ? !timings.hasMeasured(role!.name) : hasPoints,
    );
    this.#measuring = this.#measuring.filter((step) => !repeated.includes(step));
    return repeated;
  }
}
