/**
 * Gives the service's timers a chance to repair the rows that a trial has left.
 *
 * A timer that only repairs finds no work in undisturbed executions, so they do not wait for it. It
 * may even be unknown, because its statements cannot be told from a request's during an execution.
 * One wait therefore lasts long enough for a timer to show itself. After that, dsp waits only if it
 * has seen a timer use the tables of the request.
 */
import { isDeepStrictEqual } from 'node:util';
import { bareName } from '../../../checkers/explore/names.ts';
import type { TrialDifference } from '../../../checkers/explore/oracle.ts';
import type { RowChange, Trial } from '../../core/model/explore.ts';
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import { isSql } from '../../wire/protocols/registry.ts';
import { templateOf } from '../../wire/scheduler/templates.ts';
import { keyOf } from '../../wire/scheduler/traffic-profile.ts';
import { type BackgroundWork, longestPeriodMs } from './background-work.ts';
import type { ExploreContext } from './context.ts';
import { statementAccess } from './footprint.ts';
import { lookoutMsMin, periodMsMax } from './timers.ts';

const pollMs = 100;

/**
 * Whether a timer may still remove this difference: a failure has left rows missing, or the timer
 * has itself worked on the half-written rows of the trial. Any other race is judged at once.
 */
export function awaitsTimer(
  { grade, effect, damage }: TrialDifference,
  { disturbance, observed }: Trial,
  { idleTimers }: BackgroundWork,
): boolean {
  if (grade === 'warning' || effect === '') return false;
  if (disturbance.kind !== 'race' && (damage?.missing ?? []).length > 0) return true;
  const sent = new Set(observed.statements.map(keyOf));
  return idleTimers.some(({ key }) => sent.has(key));
}

export class RepairWatch {
  /** The keys of the statements that may have made a repair. */
  readonly repairers = new Set<string>();
  readonly #context: ExploreContext;
  /** How long to wait for a timer that dsp has not seen. */
  #lookoutMs = lookoutMsMin;

  constructor(context: ExploreContext) {
    this.#context = context;
  }

  /**
   * Asks `isRepaired` after each change to the tables that the work writes, until it is true or
   * every timer has had its turn. `rows` are the changes that the caller has already seen.
   */
  async awaitRepair(
    rows: readonly RowChange[],
    work: BackgroundWork,
    isRepaired: () => Promise<boolean>,
  ): Promise<void> {
    const { clock, state, signal } = this.#context;
    const isWritten = ({ table }: RowChange): boolean => isWrittenBy(work, table);
    const startMs = clockMs(clock);
    let seen = rows.filter(isWritten);
    while (clockMs(clock) - startMs < (await this.#waitMs(work))) {
      await sleep(clock, pollMs * nsPerMs, signal);
      const current = (await state.changes()).filter(isWritten);
      if (!isDeepStrictEqual(current, seen) && (await isRepaired())) {
        for (const { key } of await this.#timersFor(work)) this.repairers.add(key);
        return;
      }
      seen = current;
    }
    this.#lookoutMs = 0;
  }

  async #waitMs(work: BackgroundWork): Promise<number> {
    const timers = await this.#timersFor(work);
    const hasUnknownPeriod = timers.some(({ periodMs }) => periodMs === undefined);
    return Math.max(this.#lookoutMs, longestPeriodMs(timers), hasUnknownPeriod ? periodMsMax : 0);
  }

  async #timersFor(work: BackgroundWork): Promise<ServiceTimer[]> {
    return (await this.#context.scheduler.timers()).filter((each) => mayRepair(each, work));
  }
}

const isWrittenBy = ({ tableRoles }: BackgroundWork, table: string): boolean =>
  tableRoles.written.includes(bareName(table));

function mayRepair(timer: ServiceTimer, work: BackgroundWork): boolean {
  const { protocol, periodMs = 0, isPoll } = timer;
  if (!isSql(protocol) || periodMs > periodMsMax) return false;
  // Every execution has waited for the usual work already.
  if (work.statements.some((each) => templateOf(each) === templateOf(timer))) return false;
  const { reads, writes } = statementAccess(timer);
  return [...writes, ...(isPoll ? reads : [])].some((table) => isWrittenBy(work, table));
}
