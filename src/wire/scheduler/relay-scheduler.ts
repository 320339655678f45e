/**
 * The statement scheduler of `dsp explore`, which records, orders and fails the statements that a
 * service sends. `src/services/explore/README.md` has an overview.
 *
 * The relay, dsp's proxy between nodes, passes the data of each connection through this class. Such
 * a connection is a channel, and its tap decodes the protocol. The controller, dsp's main process,
 * drives the class through `api`. Outside an execution, which lasts from `begin` to `end`, data
 * passes at once. All decisions are local, so a statement costs no call to the controller.
 */
import { isServiceCall } from '../protocols/registry.ts';
import type { RaceStep, StatementScheduler } from '../../core/seams/statement-scheduler.ts';
import { type Clock, clockMs, nsPerMs, sleep } from '../../core/time.ts';
import type { OpenExchange, Policy } from '../taps/policy.ts';
import type { Chunk } from '../taps/tap.ts';
import type { ScheduledChannel } from './channel.ts';
import { ScheduledExecution } from './execution.ts';
import { KnownLocks } from './known-locks.ts';
import { isHousekeeping } from './templates.ts';
import { TrafficProfile } from './traffic-profile.ts';

/** The longest that one call of `advance` waits. */
const advanceMsMax = 200;
const pollMs = 1;
/** A long silence is checked less often, so that its end is noticed this fraction of it late. */
const quietPrecision = 1 / 20;

export class RelayScheduler {
  readonly #clock: Clock;
  /** By the number of the connection. Connections of clients and probes are not scheduled. */
  readonly #channels = new Map<number, ScheduledChannel>();
  readonly #profile = new TrafficProfile();
  readonly #locks = new KnownLocks();
  #execution: ScheduledExecution | undefined;
  /** Whether the service is idle, so that its statements are learned as background traffic. */
  #isLearning = false;
  /** Before the first watch of the idle service, statements come from its start and warm-up. */
  #looksForTimers = false;
  #originNs = 0;

  /** Each connection's tap asks this policy whether to replace a statement with an error. */
  readonly policy: Policy = {
    mayFail: (_, connection) => this.isExecuting && this.#channels.has(connection),
    error: (_, request, conflicts) => {
      const channel = this.#channels.get(request.exchange.connection);
      return channel && this.#execution?.errorFor(channel, request, conflicts);
    },
  };

  readonly api: StatementScheduler = {
    learn: async (isOn) => {
      this.#isLearning = isOn;
      this.#looksForTimers = true;
      if (isOn) return this.#profile.resumeLearning();
      this.#profile.endLearning(clockMs(this.#clock));
      this.#learnLongPolls();
    },
    timers: async () => {
      for (const { tap } of this.#channels.values())
        for (const { exchange } of tap.open) this.#profile.noteIfBlocking(exchange);
      return this.#profile.timers;
    },
    ignoreTimers: async (isOn) => void (this.#looksForTimers = !isOn),
    begin: async (originNs, disturbance, isRetry = false, pace = null) => {
      this.#execution?.end(originNs);
      this.#originNs = originNs;
      const kind = { disturbance, isRetry, pace };
      this.#execution = new ScheduledExecution(
        this.#clock,
        this.#channels,
        this.#profile,
        kind,
        this.#locks,
      );
    },
    announce: async (requests) => this.#execution?.announce(requests) ?? null,
    responded: async (actor, isAccepted = false) => this.#execution?.responded(actor, isAccepted),
    advance: (blocked) => this.#advance(blocked),
    awaitHold: async (msMax) => {
      const heldNode = () => this.#execution?.intervention?.heldNode;
      await this.#pollUntil(msMax, () => heldNode() !== undefined);
      return heldNode() ?? null;
    },
    killed: async () => this.#execution?.kill?.killed(),
    restarted: async (hasPort) => this.#execution?.kill?.restarted(hasPort),
    peek: async () => this.#execution?.peek(this.#originNs) ?? { statements: [], unread: [] },
    awaitQuiet: (ms, msMax) =>
      this.#pollUntil(
        msMax,
        () => this.#execution?.isQuiet(ms) ?? true,
        Math.min(msMax, ms * quietPrecision),
      ),
    awaitTransactions: (msMax) =>
      this.#pollUntil(msMax, () => {
        this.#execution?.noteAwaitedTransactions();
        return this.#execution?.haveTransactionsEnded() ?? true;
      }),
    end: async () => {
      const traffic = this.#execution?.end(this.#originNs);
      this.#execution = undefined;
      return traffic ?? { statements: [], hasFired: false, unread: [] };
    },
  };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isExecuting(): boolean {
    return this.#execution !== undefined;
  }

  addChannel(connection: number, channel: ScheduledChannel): void {
    this.#channels.set(connection, channel);
  }

  /** Forgets a connection that has closed, and releases the data that was held on it. */
  removeChannel(connection: number): void {
    const channel = this.#channels.get(connection)!;
    this.#channels.delete(connection);
    this.#execution?.closed(channel);
  }

  /** Reads data from the side that opened the connection, and calls `send` when it may pass. */
  fromSender(channel: ScheduledChannel, bytes: Uint8Array, send: (chunk: Chunk) => void): void {
    const chunk = channel.tap.fromSender(bytes);
    if (this.#execution) this.#execution.fromSender(channel, bytes, chunk, () => send(chunk));
    else send(chunk);
  }

  /** Reads data from the server, and calls `send` when it may pass, unless it is lost. */
  fromReceiver(
    channel: ScheduledChannel,
    bytes: Uint8Array,
    send: (reply: Uint8Array) => void,
  ): void {
    const { tap } = channel;
    const execution = this.#execution;
    // Reading the data ends statements, so the open ones must be listed first.
    const open = execution ? [...tap.open] : [];
    const recorded = execution?.recorder.trackedOf(open) ?? [];
    if (!tap.fromReceiver(bytes)) return;
    const reply = tap.editedReply ?? bytes;
    if (execution === undefined) return send(reply);
    // A poll is recorded only now, if this data shows that it has found work.
    const awaited = new Set([...recorded, ...execution.recorder.trackedOf(open)]);
    execution.fromReceiver(channel, [...awaited], () => send(reply));
  }

  /** Called by a channel's tap when a statement has its result, or can no longer get one. */
  statementEnded(channel: ScheduledChannel, request: OpenExchange): void {
    const { exchange } = request;
    if (this.#isLearning) this.#profile.learnBackground(exchange, clockMs(this.#clock));
    else if (this.#looksForTimers && !this.#execution?.mayHaveCaused(exchange.from))
      if (!isHousekeeping(exchange)) this.#profile.noteStray(exchange);
    this.#execution?.statementEnded(channel, request);
  }

  /**
   * Learns the HTTP calls that are still open as background traffic. A long poll may outlast the
   * whole learning period, and so never end within it.
   */
  #learnLongPolls(): void {
    for (const { tap } of this.#channels.values())
      for (const { exchange } of tap.open)
        if (isServiceCall(exchange.protocol)) this.#profile.learnBackground(exchange);
  }

  /**
   * Steps the race until the controller must act: to send the second request, to ask about locks,
   * to pause or resume a statement, or because the race is over. `blocked` has the ids of the
   * statements that wait for a lock.
   */
  async #advance(blocked: readonly string[]): Promise<RaceStep> {
    const execution = this.#execution;
    let step: RaceStep = { isSecondDue: false, isOver: true, queries: [] };
    if (execution?.race === undefined) return step;
    const { race, recorder } = execution;
    const unsent = recorder.requests.find(({ isSent }) => !isSent);
    race.markBlocked(blocked);
    const wasPaused = race.paused !== undefined;
    // The controller has acted on the last step, so the database is ready to pause the statement.
    if (wasPaused) race.enterStatement();
    await this.#pollUntil(advanceMsMax, () => {
      if (!race.isOver) race.step();
      execution.releaseChunks();
      const { isOver, paused } = race;
      // `race.step()` marks the second request as sent when it first gives it the turn.
      step = {
        isSecondDue: unsent?.isSent === true,
        isOver,
        queries: race.dueLockQueries(),
        ...(paused && { paused }),
      };
      const hasPauseChanged = wasPaused !== (paused !== undefined);
      return step.isSecondDue || isOver || hasPauseChanged || step.queries.length > 0;
    });
    return step;
  }

  /** Resolves to whether `isDone` returned true within `msMax`. */
  async #pollUntil(msMax: number, isDone: () => boolean, everyMs = pollMs): Promise<boolean> {
    const deadlineMs = clockMs(this.#clock) + msMax;
    while (!isDone()) {
      if (clockMs(this.#clock) >= deadlineMs) return false;
      await sleep(this.#clock, Math.max(pollMs, Math.floor(everyMs)) * nsPerMs);
      // Lets the event loop read its sockets. After a stall of this process, data that has not
      // been read yet would look like silence.
      await sleep(this.#clock, 0);
    }
    return true;
  }
}
