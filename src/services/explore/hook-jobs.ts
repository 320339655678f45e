/**
 * Waits for the jobs that the hooks `login` and `prepare` leave to the service's timers.
 *
 * A job that is still queued at a checkpoint comes back with every reset. The requests would then
 * never meet its effects, and each execution would wait for it as if it were their own work.
 */
import type { Statement } from '../../core/model/explore.ts';
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { keyOf } from '../../wire/scheduler/traffic-profile.ts';
import { longestPeriodMs, surveyGapMs } from './background-work.ts';
import type { ExploreContext } from './context.ts';
import { type DatabaseSchema, footprintOf } from './footprint.ts';
import { mayFindWorkOf } from './timers.ts';

export class HookJobs {
  readonly #context: ExploreContext;
  readonly #timers: readonly ServiceTimer[];
  readonly #schema: DatabaseSchema;
  /** The timers whose wait timed out, each with the tables that the hooks had written. */
  readonly #vainWaits = new Set<string>();

  constructor(context: ExploreContext, timers: readonly ServiceTimer[], schema: DatabaseSchema) {
    this.#context = context;
    this.#timers = timers;
    this.#schema = schema;
  }

  /** Takes the statements that were sent while the hooks ran. */
  async awaitAfter(statements: readonly Statement[]): Promise<void> {
    const { scheduler, requests, boundMs } = this.#context;
    // `explore.settled` has waited already.
    if (requests.isSettled !== undefined) return;
    const footprint = footprintOf({ statements, rows: [] }, this.#schema);
    const waitIdOf = ({ key }: ServiceTimer): string => [key, ...footprint.writes].join();
    const awaited = this.#timers
      .filter((timer) => mayFindWorkOf(timer, footprint, this.#schema))
      .filter((timer) => !this.#vainWaits.has(waitIdOf(timer)));
    if (awaited.length === 0) return;

    const quietMs = surveyGapMs + longestPeriodMs(awaited);
    await scheduler.begin(undefined, false, { gapMs: surveyGapMs, quietMs });
    // One period may pass before the job is found, and another shows that none is left.
    const hasFallenSilent = await scheduler.awaitQuiet(quietMs, boundMs + 2 * quietMs);
    const { statements: later } = await scheduler.end(boundMs);

    // A poll is recorded only if it has found work.
    const finders = new Set([...statements, ...later].filter(({ isPoll }) => isPoll).map(keyOf));
    for (const timer of awaited)
      if (!hasFallenSilent || !finders.has(timer.key)) this.#vainWaits.add(waitIdOf(timer));
  }
}
