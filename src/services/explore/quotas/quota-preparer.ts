/**
 * Uses up all but the last unit of a quota, and prepares two requests that compete for it. The
 * quota is counted again for each preparation, because another key may have another stock, and
 * another id another amount.
 */
import { isCoveredCrash, type Reply, type RowChange } from '../../../core/model/explore.ts';
import type { PausedAction } from '../../../core/seams/requests.ts';
import { describeStrayCrash } from '../blind-spots.ts';
import type { ExploreContext } from '../context.ts';
import type { DatabaseSchema } from '../footprint.ts';
import { PreparedRequests } from '../prepared-requests.ts';
import { type Preparer, type RequestSetup, withRollback } from '../request-preparer.ts';
import { Unexplorable } from '../seams.ts';
import { awaitSettled } from '../settle.ts';
import type { SurveyedRequest } from '../survey.ts';
import { quietMsByTrailing } from '../trailing.ts';
import { hasReusedRow, isStopped, unsteadyQuota } from './refusal.ts';
import type { Repetitions, RequestSeries } from './series.ts';

export interface QuotaCount {
  /** How many repetitions have succeeded. */
  readonly allowed: number;
  /** How the next one ended, if it was stopped. Its action may have ended before the request. */
  readonly stop?: Reply | 'unreached';
  /** Why no more could be sent, although none was stopped. */
  readonly shortage?: string | undefined;
  /** None was stopped, and the second has updated a row that the first created. */
  readonly reusesRow?: boolean;
}

export interface QuotaBasis {
  readonly context: ExploreContext;
  readonly schema: DatabaseSchema;
  readonly request: SurveyedRequest;
  readonly quotaMax: number;
  /** The race follows a single repetition, and needs no quota. */
  readonly isAfterFirst?: true;
}

export class QuotaPreparer implements Preparer {
  readonly series: RequestSeries;
  /** Both requests go to one instance, because no other knows their session. */
  isSticky = false;
  readonly #basis: QuotaBasis;

  constructor(series: RequestSeries, basis: QuotaBasis) {
    this.series = series;
    this.#basis = basis;
  }

  /** Tries the `expected` quota first, which may save logins and prepared keys. */
  async count(expected = this.#basis.quotaMax): Promise<QuotaCount> {
    const count = await this.series.open(expected + 1, (repetitions) => this.#count(repetitions));
    const isFinal = count.stop !== undefined || count.shortage !== undefined;
    return isFinal || expected === this.#basis.quotaMax ? count : this.count();
  }

  withPreparedRequests<T>(
    { quietMs, work: backgroundWork }: Pick<RequestSetup, 'quietMs' | 'work'>,
    work: (prepared: PreparedRequests) => Promise<T>,
  ): Promise<T | undefined> {
    const { context, quotaMax, isAfterFirst } = this.#basis;
    return this.series.open(quotaMax + 1, async (repetitions) => {
      const allowed = isAfterFirst ? 2 : await this.#recount(repetitions);
      return withRollback(context, async () => {
        const actions = await this.#recorded(() => this.#fill(repetitions, allowed - 1));
        if (actions.some(({ line }) => line === undefined)) return undefined;
        const actors = actions.map((action, actor) => {
          // Each of many clients has logged in at the instance of its position.
          const index = this.series.isOneClient ? actor : allowed - 1 + actor;
          const node = context.instances[this.isSticky ? 0 : index % context.instances.length]!;
          return { action, node };
        });
        const participants = { actors, earlier: [], readers: [], quietMs, work: backgroundWork };
        const prepared = new PreparedRequests(context, { ...participants, skipsChecks: true });
        return withRollback(context, () => work(prepared));
      });
    });
  }

  async #recount(repetitions: Repetitions): Promise<number> {
    const { allowed, stop } = await this.#count(repetitions);
    if (stop === undefined) throw new Unexplorable('unstable', unsteadyQuota);
    return allowed;
  }

  /** Sends `count` repetitions, and returns the next two. */
  async #fill(repetitions: Repetitions, count: number): Promise<PausedAction[]> {
    for (let position = 0; position < count; position++) await this.#send(repetitions, position);
    return [await repetitions.reach(count), await repetitions.reach(count + 1)];
  }

  async #count(repetitions: Repetitions): Promise<QuotaCount> {
    const count = await withRollback(this.#basis.context, () =>
      this.#recorded(() => this.#sendUntilStopped(repetitions)),
    );
    if (count.allowed > 0) return count;
    const status = typeof count.stop === 'object' ? `gets ${count.stop.status}` : 'is not sent';
    throw new Unexplorable('never-succeeds', `even the first of its repetitions ${status}`);
  }

  async #sendUntilStopped(repetitions: Repetitions): Promise<QuotaCount> {
    const { context, schema, request } = this.#basis;
    let previousRows: readonly RowChange[] = [];
    let reusesRow = false;
    for (let allowed = 0; allowed < repetitions.length; allowed++) {
      const reply = await this.#send(repetitions, allowed);
      if (reply === undefined) return { allowed, stop: 'unreached' };
      // No repetition waits for its job, so rows may be missing for that reason.
      const result = { reply, rows: request.work?.pace ? [] : await context.state.changes() };
      if (isStopped(previousRows, result, schema)) return { allowed, stop: reply };
      if (allowed === 1) reusesRow = hasReusedRow(previousRows, result.rows, schema);
      previousRows = result.rows;
    }
    return { allowed: repetitions.length, shortage: repetitions.shortage, reusesRow };
  }

  async #send(repetitions: Repetitions, position: number): Promise<Reply | undefined> {
    const { context, request } = this.#basis;
    context.signal.throwIfAborted();
    const action = await repetitions.reach(position);
    if (action.line === undefined) return undefined;
    const reply = await repetitions.complete(action);
    const quietMs = Math.min(request.quietMs, quietMsByTrailing.prompt);
    await context.scheduler.awaitQuiet(quietMs, context.boundMs);
    return reply;
  }

  /** Runs `work`, and then waits once for the background work of all its requests. */
  async #recorded<T>(work: () => Promise<T>): Promise<T> {
    const { context, request } = this.#basis;
    const { scheduler, boundMs } = context;
    let result: T;
    await scheduler.begin(undefined, false, this.series.pace ?? request.work?.pace);
    try {
      result = await work();
      await awaitSettled(context, Math.max(request.quietMs, this.series.quietMs ?? 0));
    } finally {
      if (!context.signal.aborted) await scheduler.end(boundMs);
    }
    const crash = await scheduler.withoutTimers(context.takeCrash);
    if (crash !== undefined && !isCoveredCrash(crash))
      throw new Unexplorable('crash', describeStrayCrash(crash));
    return result;
  }
}
