/**
 * Lets one of two racing requests move at a time. The turn changes at each planned switch, and
 * whenever its holder cannot go on.
 *
 * Replies are held too. If B waits for a row that A's COMMIT releases, B would otherwise run beside
 * the rest of A, and chance would decide the order.
 */
import type { LockQuery } from '../../core/seams/statement-scheduler.ts';
import type { ScheduledChannel, ClientRequest, HeldChunk, TrackedStatement } from './channel.ts';
import type { StatementRecorder } from './statement-recorder.ts';

/** How long to wait for more statements from a request that has sent some in parallel, or late. */
const concurrentMs = 25;
/** Most statements end before it is worth asking about their locks. */
const lockQueryMs = 2;
/** Only requests on one instance can wait for each other without a statement. */
const silenceMs = { sameNode: 250, otherNode: 1500 };
/** Long enough for the short leases of locks to expire. */
const turnMsMax = 3000;
/** With a pool of one, each statement would cost a timeout, until the request itself times out. */
const timeoutsMax = 2;

interface Switch {
  readonly before: string;
  /**
   * On a shared connection B's GET cannot overtake A's held SET, and the lost update would never
   * show. So A stops earlier, at the reply to its own GET.
   */
  readonly atReplyTo: string | undefined;
}

export class RaceScheduler {
  isOver = false;
  /** Those that are still to be made. */
  readonly #switches: Switch[];
  readonly #recording: StatementRecorder;
  readonly #channels: ReadonlyMap<number, ScheduledChannel>;
  #other: ClientRequest;
  #sinceMs = performance.now();
  /** Where the turn has ended. It passes on once the parallel statements have arrived. */
  #stop: HeldChunk | undefined;
  #hasSwitched = false;
  #timeouts = 0;
  /** Known to wait, since the last statement that could have released a lock. */
  readonly #blocked = new Set<TrackedStatement>();
  #queried: TrackedStatement[] = [];
  #queriedMs = 0;

  constructor(
    recording: StatementRecorder,
    channels: ReadonlyMap<number, ScheduledChannel>,
    second: ClientRequest,
    switches: readonly Switch[],
  ) {
    this.#recording = recording;
    this.#channels = channels;
    this.#other = second;
    this.#switches = [...switches];
  }

  /** Behind a lock, a request may reach a later switch only when the other one has finished. */
  get hasFired(): boolean {
    const ids = new Set(this.#recording.tracked.values().map(({ facts }) => facts.id));
    return this.#hasSwitched && this.#switches.every(({ before }) => ids.has(before));
  }

  get #turn(): ClientRequest {
    return this.#recording.turn!;
  }

  /** A batch is held as a whole, since its sender does not wait between its statements. */
  admits(parcel: HeldChunk, isReply: boolean): boolean {
    const { statements } = parcel;
    if (this.isOver || statements.every(({ owner }) => owner === undefined)) return true;
    if (!statements.some(({ owner }) => owner === this.#turn)) return false;
    if (this.#stop) return isReply && parcel !== this.#stop;
    if (!isReply && this.#unsettled(this.#other).length > 0) return false;
    const next = this.#switches[0]?.[isReply ? 'atReplyTo' : 'before'];
    if (!next || !statements.some(({ facts, beginId }) => facts.id === next || beginId === next))
      return true;
    this.#switches.shift();
    this.#hasSwitched = true;
    this.#stop = parcel;
    this.#sinceMs = performance.now();
    return false;
  }

  ended({ request: { access, exchange }, channel }: TrackedStatement): void {
    const mayRelease = access.locks || exchange.isError || access.kind === 'other';
    if (!mayRelease && channel.tap.isInTransaction) return;
    this.#blocked.clear();
    this.#queried = [];
  }

  lockQueries(): LockQuery[] {
    const nowMs = performance.now();
    const { activeMs } = this.#recording;
    const pauseMs = Math.max(lockQueryMs, (nowMs - activeMs) / 4);
    const lastMs = Math.max(this.#queriedMs, this.#turn.activeMs);
    if (!this.#other.isSent || nowMs - lastMs < pauseMs) return [];
    this.#queried = [this.#turn, this.#other].flatMap((owner) => this.#unsettled(owner));
    this.#queriedMs = nowMs;
    return this.#queried.map(({ facts, channel: { tap } }) => ({
      statement: facts.id,
      node: tap.link.to,
      session: tap.session!,
    }));
  }

  noteBlocked(ids: readonly string[]): void {
    for (const each of this.#queried.filter(({ facts }) => ids.includes(facts.id))) {
      each.facts.wasBlocked = true;
      this.#blocked.add(each);
    }
  }

  /** Passes the turn on, if that is due. */
  step(): void {
    const turn = this.#turn;
    const other = this.#other;
    const nowMs = performance.now();
    const isRunning = this.#isRunning(turn);
    const isCalm = !isRunning && nowMs - turn.activeMs >= (turn.isConcurrent ? concurrentMs : 0);
    const slackMs = 5 * turn.usualMs;
    const patienceMs = silenceMs[turn.node === other.node ? 'sameNode' : 'otherNode'] + slackMs;
    const turnMs = nowMs - this.#sinceMs;
    if (this.#stop) {
      if (isCalm || turnMs > patienceMs) this.#pass();
    } else if (this.#isBlocked(turn) || (isCalm && this.#isQueuedBehindOther())) {
      // In a deadlock both wait, until the server fails one of them.
      if (!this.#isBlocked(other)) this.#pass();
      else this.isOver = turnMs > turnMsMax + slackMs;
    } else if (turn.respondedMs !== undefined) {
      const isOverdue = Math.min(turnMs, nowMs - turn.respondedMs) > patienceMs;
      this.isOver = isOverdue || (isCalm && !this.#hasMoreToSend(turn));
      if (this.isOver) this.#pass();
    } else if (other.isSent) {
      const isSilent = !isRunning && nowMs - turn.activeMs > patienceMs;
      if (!isSilent && turnMs < turnMsMax + slackMs) return;
      this.isOver = ++this.#timeouts >= timeoutsMax;
      this.#pass();
    }
  }

  #pass(): void {
    const previous = this.#turn;
    this.#recording.turn = this.#other;
    this.#other = previous;
    this.#turn.isSent = true;
    this.#stop = undefined;
    this.#sinceMs = this.#turn.activeMs = performance.now();
  }

  #hasMoreToSend(owner: ClientRequest): boolean {
    const { openTransactions, pending } = this.#recording;
    const isSwitchAhead = !this.#other.isSent && this.#switches.length > 0;
    return isSwitchAhead || [...openTransactions, ...pending].some((each) => each.owner === owner);
  }

  /** A login or a PREPARE counts, and a call whose receiver is held does not. */
  #isRunning(owner: ClientRequest): boolean {
    const pending = this.#recording.pendingOf(owner);
    const senders = new Set<string>(pending.map(({ channel }) => channel.tap.link.from));
    return (
      pending.some(
        ({ isDelivered, channel }) => isDelivered && !senders.has(channel.tap.link.to),
      ) ||
      this.#channels.values().some(({ tap }) => tap.link.from === owner.node && tap.isPreparing)
    );
  }

  #isBlocked(owner: ClientRequest): boolean {
    return this.#recording.pendingOf(owner).some((each) => this.#blocked.has(each));
  }

  /** The SQL statements that a server is executing, and that are not known to wait. */
  #unsettled(owner: ClientRequest): TrackedStatement[] {
    return this.#recording.pendingOf(owner).filter((each) => {
      const { session, open } = each.channel.tap;
      const isExecuting = session !== undefined && open.values().next().value === each.request;
      return isExecuting && !this.#blocked.has(each);
    });
  }

  /** As on a Redis connection that the requests share. */
  #isQueuedBehindOther(): boolean {
    const isOwn = ({ statements }: HeldChunk) =>
      statements.some(({ owner }) => owner === this.#turn);
    return this.#channels
      .values()
      .some(({ requests, replies }) => requests.findIndex(isOwn) > 0 || replies.some(isOwn));
  }
}
