/**
 * One or two requests that are ready to be sent, any number of times, from the same database state.
 * An actor is the index of a request, 0 or 1.
 *
 * `execute` is the basic step of an exploration. It resets the databases, sends the requests
 * through the scheduler, and observes the replies, the statements and the changed rows. The
 * scheduler may add a disturbance: a race of the two requests, the failure of one statement, or an
 * intervention in the background work.
 */
import { present } from '../../core/data/present.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import {
  type Actor,
  type Disturbance,
  isCoveredCrash,
  type Observation,
  type Reply,
  type Statement,
} from '../../core/model/explore.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { ActionCall, PausedAction } from '../../core/seams/requests.ts';
import type { Pace } from '../../core/seams/statement-scheduler.ts';
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import { type BackgroundWork, withoutTimerRows } from './background-work.ts';
import type { ExploreContext } from './context.ts';
import { LateCalls } from './late-calls.ts';
import { orGiveUp } from './seams.ts';
import { awaitSettled } from './settle.ts';
import { quietMsByTrailing } from './trailing.ts';
import { type WorkOutcome, WorkWatcher } from './work-watcher.ts';
import { cacheExpiryOf, cacheWritesIn } from './harmlessness.ts';

export interface Participants {
  /** By actor: an action, paused before its request. A duplicate is the same action twice. */
  readonly actors: readonly { readonly action: PausedAction; readonly node: NodeId }[];
  /**
   * The finished actions whose effects are in the databases. The user's checks need them: the
   * invariants, and `once`, which says that an action takes effect only once.
   */
  readonly earlier: readonly PerformedAction[];
  /** The read-only actions that run after each execution, to show what clients would see. */
  readonly readers: readonly ActionCall[];
  /** The service counts as done with a request after this long without a statement. */
  readonly quietMs: number;
  /** Omits the user's checks, which may assume that a client sends one request at a time. */
  readonly skipsChecks?: true;
  /** Unknown during the survey. */
  readonly work?: BackgroundWork | undefined;
}

export interface ExecuteOptions {
  readonly disturbance?: Disturbance;
  /** Starts from the rows that the last execution left, without a reset. */
  readonly skipsReset?: true;
  /** The replies of the last execution, if this one continues it. The checks need them. */
  readonly earlierReplies?: Observation['replies'];
  /** Omits the readers, `once` and the invariants. */
  readonly skipsChecks?: true;
  /** For the survey, which knows neither the pace of the work nor when it is done. */
  readonly survey?: { readonly pace: Pace; readonly awaitWork: (reply: Reply) => Promise<void> };
  /** After a kill, waits for a slow timer that may repair the rows. */
  readonly watchesRepair?: boolean;
}

export interface ExecutionResult {
  readonly observed: Observation;
  /** Whether the disturbance happened as planned. */
  readonly hasFired: boolean;
  /** See `WorkOutcome.isWaiting`. */
  readonly isWaiting: boolean;
}

/** A transaction that is still open this long after an execution counts as leaked. */
const transactionTimeoutMs = 2000;
/** A held request takes longer, so its timeout grows by this multiple of its usual duration. */
const timeoutFactor = 10;

export class PreparedRequests {
  readonly participants: Participants;
  /** The links that an execution has used, and whose traffic dsp cannot read. */
  readonly unreadLinks = new Set<string>();
  /**
   * The crashes during these executions, until a recorded trial reports them. Most executions are
   * never recorded, and a crash in one of them must not be lost.
   */
  readonly unreportedCrashes = new Set<string>();
  readonly #context: ExploreContext;
  /** By actor, how long the request last took undisturbed. */
  readonly #usualMs: number[] = [];
  readonly #watcher: WorkWatcher | undefined;
  readonly #lateCalls: LateCalls;
  /** Whether the last execution has killed a process, whose successor is slow at first. */
  #followsKill = false;
  /** What the last undisturbed execution wrote to Redis. */
  #usualCacheWrites: readonly Statement[] = [];

  constructor(context: ExploreContext, participants: Participants) {
    this.#context = context;
    this.participants = participants;
    this.#watcher = participants.work && new WorkWatcher(context, participants.work);
    this.#lateCalls = new LateCalls(context, participants.work?.calls ?? []);
  }

  /** Sends these actors' requests: together in a race, and otherwise one after the other. */
  async execute(order: readonly Actor[], options: ExecuteOptions = {}): Promise<ExecutionResult> {
    const { state, scheduler, signal } = this.#context;
    const { disturbance, survey } = options;
    signal.throwIfAborted();
    if (!options.skipsReset) await state.reset();

    await scheduler.begin(disturbance, options.skipsReset, survey?.pace ?? this.#pace);
    const replies = this.participants.actors.map((_, at) => options.earlierReplies?.[at] ?? null);
    const isSettled = disturbance
      ? await this.#sendDisturbed(order, disturbance, replies)
      : await this.#sendInOrder(order, options, replies);
    this.#followsKill = disturbance?.kind === 'kill';
    const { isFinished, isWaiting, isAbandoned } = await this.#awaitResumption(order, options);
    const { hasFired, unread, ...traffic } = await scheduler.end(transactionTimeoutMs);
    for (const link of unread) this.unreadLinks.add(link);
    const cacheExpiry = await this.#cacheExpiryAfter(traffic.statements, options);

    const effects = await scheduler.withoutTimers(async () => {
      const crash = await this.#takeCrash();
      const run = { replies, statements: traffic.statements };
      return {
        ...(await this.#observeEffects(run, crash, options.skipsChecks)),
        ...present({ crash }),
      };
    });
    signal.throwIfAborted();
    const flags = {
      ...(!isSettled && { isUnsettled: true as const }),
      ...(isFinished && { isFinished }),
      ...(isAbandoned && { isAbandoned }),
      ...present({ cacheExpiry }),
    };
    return { observed: { replies, ...traffic, ...effects, ...flags }, hasFired, isWaiting };
  }

  /** Must precede the readers, which fill the cache again. */
  async #cacheExpiryAfter(
    statements: readonly Statement[],
    { disturbance, skipsReset }: ExecuteOptions,
  ): Promise<Observation['cacheExpiry']> {
    if (this.participants.readers.length === 0) return undefined;
    if (disturbance) return cacheExpiryOf(this.#context.state, this.#usualCacheWrites, statements);
    const writes = cacheWritesIn(statements);
    if (!skipsReset && writes.length > 0) this.#usualCacheWrites = writes;
    return undefined;
  }

  get #pace(): Pace | undefined {
    return this.participants.work?.pace;
  }

  /** Lets each request's work end before the next is sent. Resolves to whether it has settled. */
  async #sendInOrder(
    order: readonly Actor[],
    { survey, skipsReset }: ExecuteOptions,
    replies: (Reply | null)[],
  ): Promise<boolean> {
    const { quietMs } = this.participants;
    let isSettled = true;
    for (const [index, actor] of order.entries()) {
      const [reply] = (await this.#send([actor], true)) as [Reply];
      replies[actor] = reply;
      const isUsual = this.#watcher !== undefined && !skipsReset && reply.outcome === 'accepted';
      if (isUsual && index === 0) await this.#lateCalls.awaitUsual(actor);
      else await this.#awaitCalls(order.slice(0, index + 1), replies);
      if (survey) await survey.awaitWork(reply);
      else if (isUsual) await this.#watcher.awaitUndisturbed(order.slice(0, index + 1), quietMs);
      const leftMs = isUsual ? Math.min(quietMs, quietMsByTrailing.prompt) : quietMs;
      // The watcher has waited for that silence already.
      if (isUsual && !survey && this.#context.requests.isSettled === undefined) continue;
      isSettled = await awaitSettled(this.#context, leftMs);
    }
    return isSettled;
  }

  async #sendDisturbed(
    order: readonly Actor[],
    disturbance: Disturbance,
    replies: (Reply | null)[],
  ): Promise<boolean> {
    const { scheduler, boundMs } = this.#context;
    const { quietMs } = this.participants;
    if (disturbance.kind === 'race' && disturbance.stallsJob) {
      const { first, switches } = disturbance;
      replies[first] = (await this.#send([first], false))[0]!;
      if (switches.length > 0) await scheduler.awaitHold(boundMs);
      replies[1 - first] = (await this.#send([1 - first], false))[0]!;
    } else {
      const sent = await this.#send(order, false);
      for (const [index, actor] of order.entries()) replies[actor] = sent[index]!;
    }
    await this.#awaitCalls(order, replies);
    return awaitSettled(this.#context, quietMs);
  }

  /** Gives the accepted requests time for the calls that their responses have not waited for. */
  async #awaitCalls(sent: readonly Actor[], replies: Observation['replies']): Promise<void> {
    const accepted = sent.filter((actor) => replies[actor]?.outcome === 'accepted');
    const isExpected =
      this.#followsKill || (sent.length === 1 && replies[sent[0]!]?.status === '202');
    await this.#lateCalls.awaitAll(accepted, isExpected ? 'expected' : 'possible');
  }

  async #awaitResumption(
    order: readonly Actor[],
    { disturbance, watchesRepair = false }: ExecuteOptions,
  ): Promise<WorkOutcome> {
    const hasSlowWork = this.#pace !== undefined;
    if (disturbance === undefined) return { isFinished: hasSlowWork, isWaiting: false };
    if (this.#watcher === undefined || !(hasSlowWork || disturbance.kind === 'kill'))
      return { isFinished: false, isWaiting: false };
    return this.#watcher.awaitResumption(order, disturbance, watchesRepair);
  }

  /** Observes the last execution again after a pause, in which the service may repair its data. */
  async observeAgain(observed: Observation, afterMs: number): Promise<Observation> {
    const { clock, scheduler, signal } = this.#context;
    await sleep(clock, afterMs * nsPerMs, signal);
    return scheduler.withoutTimers(async () => {
      const crash = (await this.#takeCrash()) ?? observed.crash;
      const effects = await this.#observeEffects(observed, crash);
      return { ...observed, ...effects, ...present({ crash }) };
    });
  }

  async #takeCrash(): Promise<string | undefined> {
    const crash = await this.#context.takeCrash();
    if (crash !== undefined && !isCoveredCrash(crash)) this.unreportedCrashes.add(crash);
    return crash;
  }

  /** Sends one batch. An undisturbed batch has one request, whose duration is remembered. */
  async #send(actors: readonly Actor[], isUndisturbed: boolean): Promise<Reply[]> {
    const { clock, scheduler, boundMs } = this.#context;
    const startMs = clockMs(clock);
    const requests = actors.map((actor) => {
      const { action, node } = this.participants.actors[actor]!;
      const usualMs = this.#usualMs[actor] ?? 0;
      const timeoutMs = boundMs + timeoutFactor * usualMs;
      return { actor, node, usualMs, line: action.line, send: () => action.send(timeoutMs, node) };
    });
    const replies = await scheduler.send(requests);
    if (isUndisturbed && replies[0]!.outcome === 'accepted')
      this.#usualMs[actors[0]!] = clockMs(clock) - startMs;
    return replies;
  }

  /** Reads the changed rows, the results of the readers, and which of the user's checks fail. */
  async #observeEffects(
    { replies, statements }: Pick<Observation, 'replies' | 'statements'>,
    crash: string | undefined,
    skipsChecks = false,
  ): Promise<Pick<Observation, 'rows' | 'reads' | 'broken'>> {
    const { state, scheduler, requests, boundMs } = this.#context;
    const { earlier, work } = this.participants;
    let rows = await state.changes();
    if (work?.pace) rows = withoutTimerRows(rows, work.tableRoles, await scheduler.timers());
    // A crash that no restart policy covers is a violation by itself. After any other, the checks
    // must still hold.
    const isFatal = crash !== undefined && !isCoveredCrash(crash);
    if (skipsChecks || this.participants.skipsChecks || isFatal)
      return { rows, reads: {}, broken: {} };
    // A crash or a kill may have ended the readers' sessions, which would change their results.
    const wasKilled = statements.some(({ handling }) => handling?.startsWith('killed'));
    const readers = crash === undefined && !wasKilled ? this.participants.readers : [];
    // A reader may write, as to a counter of views. That must not show in a later observation.
    if (readers.length > 0) await state.checkpoint();
    try {
      const actions = [...earlier, ...this.#performedActions(replies)];
      const broken = await orGiveUp(requests.inspect(actions));
      const reads: Record<string, unknown> = {};
      for (const call of readers) reads[call.action] = await requests.read(call, boundMs);
      return { rows, reads, broken };
    } finally {
      if (readers.length > 0) await state.rollBack();
    }
  }

  /** A request and its duplicate count as one action, which succeeded if either of them did. */
  #performedActions(replies: Observation['replies']): PerformedAction[] {
    const actions = this.participants.actors.map(({ action }) => action);
    return [...new Set(actions)].map((action) => {
      const repliesToAction = replies
        .filter((_, actor) => actions[actor] === action)
        .filter((reply) => reply !== null);
      // The reply with the earliest outcome in this list stands for the action.
      const [decisive] = ['accepted', 'failed', 'timeout', 'refused'].flatMap((outcome) =>
        repliesToAction.filter((reply) => reply.outcome === outcome),
      );
      return action.performed(decisive);
    });
  }
}
