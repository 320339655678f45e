/**
 * Waits for the calls and mails that a request starts without awaiting them, and for the
 * writes of a request that gets the status 202.
 *
 * Silence cannot show that such a call will not come. A warm process sends it within a millisecond,
 * often before its response, but one that has just started first loads its HTTP client. The call
 * would then be missing from its own execution, and be counted in the next.
 */
import type { Actor, Statement } from '../../core/model/explore.ts';
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import { templateOf } from '../../wire/scheduler/templates.ts';
import type { ExploreContext } from './context.ts';

/**
 * How long to wait for calls that are `expected`, and for those that are only `possible`, because
 * a failure or an earlier request may be a reason to skip them.
 */
const waitMsMax = { expected: 2000, possible: 150 };
const pollMs = 5;

export class LateCalls {
  readonly #context: Pick<ExploreContext, 'clock' | 'scheduler' | 'signal'>;
  /** By actor, the templates of the calls that its request made in the survey. */
  readonly #usual: readonly (readonly string[])[];
  /** The actors whose requests do not always make those calls, even undisturbed. */
  readonly #irregular = new Set<Actor>();

  constructor(
    context: Pick<ExploreContext, 'clock' | 'scheduler' | 'signal'>,
    calls: readonly (readonly Statement[])[],
  ) {
    this.#context = context;
    this.#usual = calls.map((each) => each.map(templateOf));
  }

  /** Waits for the calls of a request that has run alone and undisturbed, as in the survey. */
  async awaitUsual(actor: Actor): Promise<void> {
    const likelihood = this.#irregular.has(actor) ? 'possible' : 'expected';
    if (!(await this.awaitAll([actor], likelihood))) this.#irregular.add(actor);
  }

  /** Resolves to whether the execution has got the usual calls of all these actors in time. */
  async awaitAll(actors: readonly Actor[], likelihood: keyof typeof waitMsMax): Promise<boolean> {
    const { clock, scheduler, signal } = this.#context;
    const templates = actors.flatMap((actor) => this.#usual[actor] ?? []);
    if (templates.length === 0) return true;
    const wanted = [...Map.groupBy(templates, (template) => template)];
    const deadlineMs = clockMs(clock) + waitMsMax[likelihood];
    for (;;) {
      const sent = Map.groupBy((await scheduler.peek()).statements, templateOf);
      if (wanted.every(([template, { length }]) => (sent.get(template)?.length ?? 0) >= length))
        return true;
      if (clockMs(clock) >= deadlineMs) return false;
      await sleep(clock, pollMs * nsPerMs, signal);
    }
  }
}
