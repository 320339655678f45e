/**
 * Waits for the background work of each execution of one subject, and says whether it has finished.
 *
 * Silence alone would be slow and unsafe: an undisturbed job is done with its last usual write, and
 * a disturbed one may be retried after a lease. A missing effect counts only if nothing is left
 * from which the service could still supply it.
 */
import { bareName } from '../../../checkers/explore/names.ts';
import type { Actor, Disturbance, Statement } from '../../core/model/explore.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import type { BackgroundWork } from './background-work.ts';
import type { ExploreContext } from './context.ts';
import { statementAccess } from './footprint.ts';
import { isTrailing, quietMsByTrailing } from './trailing.ts';
import { queueWritesIn, UsualEffects, withoutStartup } from './work-progress.ts';
import { mayFindRows } from './harmlessness.ts';
import { effectOfCall, routeOfCall } from '../../../checkers/explore/effects.ts';
import { Intents } from '../../../checkers/intent/intents.ts';
import { isServiceCall } from '../../wire/protocols/registry.ts';

export interface WorkOutcome {
  /** See `Observation.isFinished`. */
  readonly isFinished: boolean;
  /** The work was interrupted and is still on record, but has not resumed in time. */
  readonly isWaiting: boolean;
  /** See `Observation.isAbandoned`. */
  readonly isAbandoned?: boolean;
}

/** Where the service may have noted that work remains. */
type Trace = 'rows' | 'queue' | 'callback' | 'memory';

const pollMs = 25;
/** How long a process gets to repeat a failed statement by itself. */
const retryInMemoryMs = 3000;
/** How long a job may be overdue in an undisturbed execution, as after its worker's restart. */
const overdueMs = 8000;
/** After this many timeouts, the service's leases are taken to be longer than the bound. */
const vainWaitsMax = 2;
/** Long enough for a cron job that runs each minute. */
export const repairWatchMs = 65_000;

export class WorkWatcher {
  readonly #context: ExploreContext;
  readonly #work: BackgroundWork;
  /** By the actors that have been sent, such as `0,1`. */
  readonly #usual = new Map<string, UsualEffects>();
  readonly #vainWaits = { kill: 0, other: 0 };

  constructor(context: ExploreContext, work: BackgroundWork) {
    this.#context = context;
    this.#work = work;
  }

  /** Waits for the work of the last of these actors, which were sent in order after a reset. */
  async awaitUndisturbed(sent: readonly Actor[], quietMs: number): Promise<void> {
    const { scheduler, boundMs } = this.#context;
    const { pace, statements: surveyed } = this.#work;
    const usual = this.#usual.get(sent.join());
    if (pace && usual) {
      const hasAll = await this.#until(quietMs + overdueMs, (seen) => usual.areAllIn(seen));
      const silenceMs = hasAll && usual.isExhaustive ? quietMsByTrailing.prompt : quietMs;
      return void (await scheduler.awaitQuiet(silenceMs, boundMs + silenceMs));
    }
    // A worker that has just been restarted may not be polling yet.
    if (pace && this.#usual.size === 0)
      await this.#until(quietMs + overdueMs, (seen) => seen.some(isTrailing));
    await scheduler.awaitQuiet(quietMs, boundMs + quietMs);
    if (usual) return;
    const { statements } = await scheduler.peek();
    const intents = new Intents(this.#context.requests.intents ?? {}, []);
    const isOptional = (each: Statement): boolean =>
      isServiceCall(each.protocol) && intents.is(effectOfCall(routeOfCall(each), each), 'optional');
    this.#usual.set(sent.join(), new UsualEffects(statements, surveyed, isOptional));
  }

  /** Takes over once a disturbed execution is quiet, and waits for interrupted work to resume. */
  async awaitResumption(
    sent: readonly Actor[],
    disturbance: Disturbance,
    watchesRepair: boolean,
  ): Promise<WorkOutcome> {
    const { scheduler, requests, boundMs } = this.#context;
    const usual = this.#usual.get(sent.join());
    const hasEnded = (seen: readonly Statement[]): boolean =>
      usual?.haveEndedIn(withoutStartup(seen, this.#work.statements)) === true;
    const hasEndedNow = async () => hasEnded((await scheduler.peek()).statements);
    const ended = { isFinished: true, isWaiting: false };
    if (await hasEndedNow()) return ended;
    if (disturbance.kind === 'race') return { isFinished: false, isWaiting: false };

    const traces = await this.#traces();
    const isOnRecord = traces.some((trace) => trace !== 'memory');
    const kind = disturbance.kind === 'kill' ? 'kill' : 'other';
    // `explore.settled` has waited already, but cannot know what the sender of a callback will do.
    const isWorthWaiting = requests.isSettled ? traces.includes('callback') : traces.length > 0;
    if (isWorthWaiting && this.#vainWaits[kind] < vainWaitsMax) {
      const countMissing = async () => usual?.countMissingFrom((await scheduler.peek()).statements);
      const missingBefore = await countMissing();
      const hasResumed = await this.#until(isOnRecord ? boundMs : retryInMemoryMs, hasEnded);
      const quietMs = this.#work.pace?.quietMs ?? quietMsByTrailing.slow;
      await scheduler.awaitQuiet(quietMs, boundMs + quietMs);
      if (hasResumed) return ended;
      // A repair that leaves out an optional step has still come in time.
      if (isOnRecord && (await countMissing()) === missingBefore) this.#vainWaits[kind] += 1;
    }
    // The checker judges the rows, because it knows those of the references.
    const isFinished = traces.every((trace) => trace === 'rows');
    if (isFinished && watchesRepair && (await this.#isLookedAfter()))
      return { isFinished: await hasEndedNow(), isWaiting: false };
    const isAbandoned = kind === 'kill' && isFinished && isOnRecord && (await this.#isAbandoned());
    return { isFinished, isAbandoned, isWaiting: isOnRecord && requests.isSettled === undefined };
  }

  /** Whether no poll can find the changed rows, and nothing has looked for them since the kill. */
  async #isAbandoned(): Promise<boolean> {
    const { scheduler, state } = this.#context;
    const rows = await state.changes();
    const later = afterKill((await scheduler.peek()).statements);
    const polls = (await scheduler.timers()).filter(({ isPoll }) => isPoll);
    return ![...polls, ...later].some((query) => mayFindRows(query, rows));
  }

  async #traces(): Promise<Trace[]> {
    const { scheduler, state } = this.#context;
    const { polled, watched } = this.#work.tableRoles;
    const { statements, unread } = await scheduler.peek();
    const changed = (await state.changes()).map(({ table }) => bareName(table));
    const found: Record<Trace, boolean> = {
      rows: changed.some((table) => polled.includes(table) || watched.includes(table)),
      // A broker that dsp cannot read may hold a message.
      queue: unread.length > 0 || (await this.#hasLeftKeys(statements)),
      callback: statements.some(isUndeliveredCallback),
      memory: statements.some((each) => each.failure !== undefined && isTrailing(each)),
    };
    return (Object.keys(found) as Trace[]).filter((trace) => found[trace]);
  }

  /** Whether Redis has a collection that the execution wrote, or a key of a job, such as a lock. */
  async #hasLeftKeys(statements: readonly Statement[]): Promise<boolean> {
    for (const statement of queueWritesIn(withoutStartup(statements, this.#work.statements))) {
      const { writes } = statementAccess(statement);
      // A script may write keys that it does not name, and a long name is cut short.
      if (writes.length === 0 || writes.some((key) => key.endsWith('…'))) return true;
      const kinds = await this.#context.state.kindsOfKeys?.(statement.to as NodeId, writes);
      if (kinds?.some((each) => each === 'collection' || isTrailing(statement)) ?? true)
        return true;
    }
    return false;
  }

  /** Whether anything uses the written tables after the kill, such as a timer or a startup task. */
  async #isLookedAfter(): Promise<boolean> {
    const { scheduler, boundMs } = this.#context;
    const { written } = this.#work.tableRoles;
    const usesWrittenTable = (statement: Statement): boolean => {
      const { reads, writes, isOpaque = false } = statementAccess(statement);
      return isOpaque || [...reads, ...writes].some((table) => written.includes(bareName(table)));
    };
    const isUsed = await this.#until(repairWatchMs, (seen) =>
      afterKill(seen).some(usesWrittenTable),
    );
    if (isUsed) await scheduler.awaitQuiet(quietMsByTrailing.slow, boundMs);
    return isUsed;
  }

  /** Resolves to whether the recorded statements have passed the test within `msMax`. */
  async #until(msMax: number, test: (seen: readonly Statement[]) => boolean): Promise<boolean> {
    const { clock, scheduler, signal } = this.#context;
    const deadlineMs = clockMs(clock) + msMax;
    while (!test((await scheduler.peek()).statements)) {
      if (clockMs(clock) >= deadlineMs) return false;
      await sleep(clock, pollMs * nsPerMs, signal);
    }
    return true;
  }
}

const afterKill = (statements: readonly Statement[]): Statement[] =>
  statements.slice(statements.findIndex(({ handling }) => handling?.startsWith('killed')) + 1);

const isUndeliveredCallback = (statement: Statement): boolean => {
  const { isCallback, handling, result, isError, isReplyLost } = statement;
  if (!isCallback || handling === 'withheld') return false;
  return result === undefined || isError === true || isReplyLost === true;
};
