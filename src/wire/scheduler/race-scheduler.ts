/**
 * Interleaves two racing requests deterministically for `dsp explore`, by letting one run at a
 * time. It sits between the service and its databases, and holds chunks of their traffic.
 *
 * The current request has the turn: its statements and replies pass, while those of the other
 * request are held. The turn passes to the other request when the current one
 *
 * - reaches the next preemption point, a statement at which the race's plan pauses it;
 * - waits for a database lock, or is queued behind the other request on a shared connection;
 * - has responded, and has nothing more to send, which also ends the race;
 * - waits for a lock that an earlier race has shown (`known-locks.ts`); or
 * - makes no progress for too long, as when it waits for a mutex inside the service.
 *
 * With a preemption point before A's UPDATE, the order is A's SELECT, all of B, and A's UPDATE.
 *
 * A point may also lie inside a statement, such as the call of a stored function. The statement is
 * then released, and the database pauses it at its first write until the turn returns.
 *
 * Replies are held too. If B waits for a row that A's COMMIT releases, B would otherwise run beside
 * the rest of A, and chance would decide the order.
 */
import type { StatementInSession } from '../../core/seams/statement-scheduler.ts';
import { type Clock, clockMs } from '../../core/time.ts';
import type { ClientRequest, HeldChunk, ScheduledChannel, TrackedStatement } from './channel.ts';
import type { LockWatch } from './known-locks.ts';
import type { StatementRecorder } from './statement-recorder.ts';

/** How long to wait for more statements from a request that has sent some in parallel, or late. */
const parallelGraceMs = 25;
/** Most statements end sooner than this, so it is not worth asking about their locks earlier. */
const lockQueryDelayMs = 2;
/** Lock queries are at least this fraction of the current silence apart. */
const lockQueryBackoff = 1 / 4;
/**
 * The silence after which a request counts as stuck. It is shorter on one instance, because only
 * there can two requests wait for each other without a statement.
 */
const silenceMsMax = { sameNode: 250, otherNode: 1500 };
/** The limit of a silence where an earlier race has shown a lock. */
const knownSilence = { ms: 25, slackFactor: 2 };
/** The limit of one turn. It is long enough for the short leases of locks to expire. */
const turnMsMax = 3000;
/** Each time limit is extended by this multiple of the request's undisturbed duration. */
const slackFactor = 5;
/**
 * The race ends after this many turns have timed out. With a pool of one connection, each statement
 * would otherwise cost a timeout, until the request itself times out.
 */
const timeoutsMax = 2;

/** Where the current request must stop. `Race.switches` lists the ids for `before`. */
export interface PreemptionPoint {
  /** The id of the statement to hold. */
  readonly before: string;
  /**
   * The id of an earlier statement, whose reply is held instead. On a shared connection B's GET
   * cannot overtake A's held SET, and the lost update would never show. So A stops earlier, at the
   * reply to its own GET.
   */
  readonly atReplyTo: string | undefined;
  readonly isInside: boolean;
}

/**
 * A preemption inside a statement. It passes through these stages:
 *
 *     stage      the statement                  entered when
 *     arming     is held in the relay           `preemptAt` reaches the point
 *     entering   runs up to its first write     the controller has armed the database's pause
 *     paused     waits in the database          a lock query shows that; the turn passes
 *
 * The pause is dropped when the turn returns, and the controller then lets the database continue.
 */
interface Pause {
  readonly statement: TrackedStatement;
  stage: 'arming' | 'entering' | 'paused';
}

export class RaceScheduler {
  /** Once the race is over, all data passes. */
  isOver = false;
  readonly #clock: Clock;
  /** Knows each statement's owner (the request that caused it), and which request has the turn. */
  readonly #recorder: StatementRecorder;
  readonly #channels: ReadonlyMap<number, ScheduledChannel>;
  readonly #remainingPoints: PreemptionPoint[];
  readonly #locks: LockWatch;
  /** How often the turn has passed. */
  #turns = 0;
  /** The request that does not have the turn. */
  #other: ClientRequest;
  /** When the turn started, or reached its preemption point. */
  #turnStartMs: number;
  /** The chunk at which the current request was preempted, until the turn passes. */
  #preemptedAt: HeldChunk | undefined;
  #hasPreempted = false;
  #pause: Pause | undefined;
  /** How many turns have timed out. */
  #timeouts = 0;
  /** The statements that wait for a lock. Cleared whenever a lock may have changed hands. */
  readonly #blocked = new Set<TrackedStatement>();
  /** The statements of the latest lock queries. */
  #queried: TrackedStatement[] = [];
  #queriedMs = 0;

  constructor(
    clock: Clock,
    recorder: StatementRecorder,
    channels: ReadonlyMap<number, ScheduledChannel>,
    second: ClientRequest,
    points: readonly PreemptionPoint[],
    locks: LockWatch,
  ) {
    this.#locks = locks;
    this.#clock = clock;
    this.#recorder = recorder;
    this.#channels = channels;
    this.#other = second;
    this.#remainingPoints = [...points];
    this.#turnStartMs = clockMs(clock);
  }

  /**
   * Returns whether the race ran as planned. A later preemption point also counts if its statement
   * was merely sent: behind a lock, a request may reach it only after the other one has finished.
   */
  conclude(): boolean {
    if (!this.#locks.conclude()) return false;
    const sent = new Set(this.#recorder.tracked.values().map(({ facts }) => facts.id));
    return this.#hasPreempted && this.#remainingPoints.every(({ before }) => sent.has(before));
  }

  /** The statement that the database must pause at its first write. */
  get paused(): StatementInSession | undefined {
    return this.#pause && !this.isOver ? sessionOf(this.#pause.statement) : undefined;
  }

  /** Releases that statement, once the database is ready to pause it. */
  enterStatement(): void {
    if (this.#pause?.stage === 'arming') this.#pause.stage = 'entering';
  }

  get #current(): ClientRequest {
    return this.#recorder.current!;
  }

  /**
   * What to do with a chunk now. `preempt` means that it is at the next preemption point, so the
   * caller must hold it and call `preemptAt`. A batch is held as a whole, since its sender does not
   * wait within it.
   */
  decisionFor(chunk: HeldChunk, isReply: boolean): 'pass' | 'hold' | 'preempt' {
    const { statements } = chunk;
    if (this.isOver || statements.every(({ owner }) => owner === undefined)) return 'pass';
    if (!statements.some(({ owner }) => owner === this.#current)) return 'hold';
    if (this.#pause?.stage === 'entering' && statements.includes(this.#pause.statement))
      return isReply ? 'hold' : 'pass';
    // A preempted request sends nothing more, but gets the replies to its parallel statements.
    if (this.#preemptedAt) return isReply && chunk !== this.#preemptedAt ? 'pass' : 'hold';
    // A statement of the other request must end, or be known to wait, before the next one starts.
    if (!isReply && this.#executingSql(this.#other).length > 0) return 'hold';
    const [point] = this.#remainingPoints;
    const stopId = isReply ? point?.atReplyTo : point?.before;
    const isAtPoint =
      stopId !== undefined &&
      statements.some(({ facts, beginId }) => facts.id === stopId || beginId === stopId);
    return isAtPoint ? 'preempt' : 'pass';
  }

  /** Stops the current request at this chunk. A later `step` passes the turn. */
  preemptAt(chunk: HeldChunk): void {
    const { before, isInside } = this.#remainingPoints.shift()!;
    const statement = chunk.statements.find(({ facts }) => facts.id === before);
    if (isInside && statement?.channel.tap.session !== undefined)
      this.#pause = { statement, stage: 'arming' };
    this.#hasPreempted = true;
    this.#preemptedAt = chunk;
    this.#turnStartMs = clockMs(this.#clock);
  }

  /** Forgets which statements are blocked, if this one may have changed who holds a lock. */
  statementEnded({ decoded: { access, exchange }, channel }: TrackedStatement): void {
    const mayHaveAcquired = access.locks;
    const mayHaveReleased =
      !channel.tap.isInTransaction || exchange.isError || access.kind === 'other';
    if (!mayHaveAcquired && !mayHaveReleased) return;
    this.#blocked.clear();
    this.#queried = [];
  }

  /**
   * Returns the running statements for which the databases should now be asked whether they wait
   * for a lock. The longer they run, the rarer the queries.
   */
  dueLockQueries(): StatementInSession[] {
    const nowMs = clockMs(this.#clock);
    const silentMs = nowMs - this.#recorder.activeMs;
    const intervalMs = Math.max(lockQueryDelayMs, silentMs * lockQueryBackoff);
    const lastMs = Math.max(this.#queriedMs, this.#current.activeMs);
    const mayWait = this.#other.isSent || this.#pause?.stage === 'entering';
    if (!mayWait || nowMs - lastMs < intervalMs) return [];
    this.#queried = [this.#current, this.#other].flatMap((each) => this.#executingSql(each));
    this.#queriedMs = nowMs;
    return this.#queried.map(sessionOf);
  }

  /** Takes the result of the latest lock queries: the ids of the statements that wait. */
  markBlocked(ids: readonly string[]): void {
    for (const each of this.#queried.filter(({ facts }) => ids.includes(facts.id))) {
      // The database pauses a whole session, so any wait on that connection is dsp's own.
      if (this.#pause?.statement.channel === each.channel) each.facts.wasPaused = true;
      else {
        each.facts.wasBlocked = true;
        this.#blocked.add(each);
      }
    }
  }

  /** Passes the turn, or ends the race, if that is due. The scheduler polls this method. */
  step(): void {
    const nowMs = clockMs(this.#clock);
    if (this.#pause && this.#pause.stage !== 'paused')
      return this.#stepEntering(nowMs, this.#pause);
    if (this.#preemptedAt) return this.#stepPreempted(nowMs);
    if (this.#isWaitingForOther(nowMs)) return this.#stepBlocked(nowMs);
    const { respondedMs } = this.#current;
    if (respondedMs !== undefined) return this.#stepResponded(nowMs, respondedMs);
    // Until the second request is sent, the first cannot be waiting for it, and keeps the turn.
    if (!this.#other.isSent) return;
    this.#stepInProgress(nowMs);
  }

  /** The turn passes once the statement waits in the database, or has ended without a write. */
  #stepEntering(nowMs: number, pause: Pause): void {
    if (pause.stage === 'arming') return;
    const pending = this.#recorder.pendingOf(this.#current);
    const hasStopped =
      !pending.includes(pause.statement) || pending.some(({ facts }) => facts.wasPaused);
    if (!hasStopped && nowMs - this.#turnStartMs < this.#turnLimitMs) return;
    this.#passTurn();
    pause.stage = 'paused';
  }

  /** The turn passes once the preempted request's parallel statements have ended. */
  #stepPreempted(nowMs: number): void {
    const isOverdue = nowMs - this.#turnStartMs > this.#silenceLimitMs;
    if (this.#isIdle(nowMs) || isOverdue) this.#passTurn();
  }

  /** If the other request is blocked too, they are in a deadlock, and the server must fail one. */
  #stepBlocked(nowMs: number): void {
    if (!this.#isBlocked(this.#other)) this.#passTurn();
    else if (nowMs - this.#turnStartMs > this.#turnLimitMs) this.isOver = true;
  }

  /** A request may send statements after its response. The race ends when it has finished. */
  #stepResponded(nowMs: number, respondedMs: number): void {
    const waitStartMs = Math.max(this.#turnStartMs, respondedMs);
    const isOverdue = nowMs - waitStartMs > this.#silenceLimitMs;
    const hasFinished = this.#isIdle(nowMs) && !this.#mayHaveMoreToSend(this.#current);
    if (!hasFinished && !isOverdue) return;
    if (this.#isFirstTurnOfSecond) this.#locks.noteResponse();
    // The other request still needs the turn: to be sent, and to own the statements that follow.
    this.#passTurn();
    this.isOver = true;
  }

  /** Times the turn out, as the request may wait for the other in a way that no database shows. */
  #stepInProgress(nowMs: number): void {
    const current = this.#current;
    const silentMs = this.#isRunning(current) ? undefined : nowMs - current.activeMs;
    const isStuck = silentMs !== undefined && silentMs > this.#silenceLimitMs;
    const isTimedOut = isStuck || nowMs - this.#turnStartMs >= this.#turnLimitMs;
    if (!isTimedOut && !this.#isAtKnownLock(silentMs)) return;
    if (this.#isFirstTurnOfSecond) this.#locks.noteLostTurn(!isTimedOut);
    this.#passTurn();
    this.#timeouts += 1;
    if (this.#timeouts >= timeoutsMax) this.isOver = true;
  }

  /** `silentMs` is undefined while a server is working for the current request. */
  #isAtKnownLock(silentMs: number | undefined): boolean {
    if (silentMs === undefined || !this.#isFirstTurnOfSecond) return false;
    const limitMs = knownSilence.ms + knownSilence.slackFactor * this.#current.usualMs;
    return this.#locks.isKnownSpin || (silentMs > limitMs && this.#locks.isKnownSilence);
  }

  get #isFirstTurnOfSecond(): boolean {
    return this.#turns === 1 && this.#hasPreempted;
  }

  get #turnLimitMs(): number {
    return turnMsMax + slackFactor * this.#current.usualMs;
  }

  get #silenceLimitMs(): number {
    const { node, usualMs } = this.#current;
    const baseMs = node === this.#other.node ? silenceMsMax.sameNode : silenceMsMax.otherNode;
    return baseMs + slackFactor * usualMs;
  }

  /** Whether the current request has nothing running, and is not about to send in parallel. */
  #isIdle(nowMs: number): boolean {
    const current = this.#current;
    const graceMs = current.isConcurrent ? parallelGraceMs : 0;
    return !this.#isRunning(current) && nowMs - current.activeMs >= graceMs;
  }

  /** Whether the current request waits for a lock, or behind the other on a shared connection. */
  #isWaitingForOther(nowMs: number): boolean {
    return this.#isBlocked(this.#current) || (this.#isIdle(nowMs) && this.#isQueuedBehindOther());
  }

  /**
   * Gives the turn to the other request. Setting `isSent` makes dsp's main process send the second
   * request at its first turn.
   */
  #passTurn(): void {
    const next = this.#other;
    this.#turns += 1;
    this.#other = this.#current;
    this.#recorder.current = next;
    this.#preemptedAt = undefined;
    if (this.#pause?.statement.owner === next) this.#pause = undefined;
    this.#turnStartMs = clockMs(this.#clock);
    next.isSent = true;
    next.activeMs = this.#turnStartMs;
  }

  /**
   * Whether a request that has responded still has an open transaction or statement, or has yet to
   * reach the first preemption point.
   */
  #mayHaveMoreToSend(request: ClientRequest): boolean {
    const { openTransactions, pending } = this.#recorder;
    const isFirstPointAhead = !this.#other.isSent && this.#remainingPoints.length > 0;
    const unfinished = [...openTransactions, ...pending];
    return isFirstPointAhead || unfinished.some(({ owner }) => owner === request);
  }

  /**
   * Whether a server is working for the request: on a statement, a login or a PREPARE. A call to
   * another role does not count while that role waits for a statement of its own.
   */
  #isRunning(request: ClientRequest): boolean {
    const pending = this.#recorder.pendingOf(request);
    const waitingNodes = new Set<string>(pending.map(({ channel }) => channel.tap.link.from));
    return (
      pending.some(
        ({ isDelivered, channel }) => isDelivered && !waitingNodes.has(channel.tap.link.to),
      ) ||
      this.#channels.values().some(({ tap }) => tap.link.from === request.node && tap.isPreparing)
    );
  }

  #isBlocked(request: ClientRequest): boolean {
    return this.#recorder.pendingOf(request).some((each) => this.#blocked.has(each));
  }

  /** The request's SQL statements that a server is executing, and that are not known to wait. */
  #executingSql(request: ClientRequest): TrackedStatement[] {
    return this.#recorder.pendingOf(request).filter((each) => {
      const isPausedByDsp = this.#pause !== undefined && each.facts.wasPaused === true;
      if (isPausedByDsp || this.#blocked.has(each)) return false;
      // Only SQL connections have a session, and a server executes only their oldest open
      // statement.
      const { session, open } = each.channel.tap;
      const [oldest] = open;
      return session !== undefined && oldest === each.decoded;
    });
  }

  /** Whether the other request's held data blocks a shared connection, as one to Redis. */
  #isQueuedBehindOther(): boolean {
    const isOfCurrent = ({ statements }: HeldChunk) =>
      statements.some(({ owner }) => owner === this.#current);
    // The current request's data is stuck if it is behind the head of a queue, or is a held reply.
    return this.#channels
      .values()
      .some(
        ({ outbound, replies }) => outbound.findIndex(isOfCurrent) > 0 || replies.some(isOfCurrent),
      );
  }
}

const sessionOf = ({ facts, channel: { tap } }: TrackedStatement): StatementInSession => ({
  statement: facts.id,
  node: tap.link.to,
  session: tap.session!,
});
