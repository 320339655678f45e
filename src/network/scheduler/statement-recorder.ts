/**
 * Records the statements of one execution of `dsp explore`, and gives each an owner and an id.
 *
 * The owner is the client request that caused the statement, or none for a worker's statement.
 * Statements carry no tag of their request, so the owner is inferred, mainly from the sending node
 * and from which request has the turn.
 *
 * An id such as `0:3fa9c1d2e4#2` means the second statement of actor 0 (the first of the client
 * requests) with this template (a digest of the text without its values). It is the same in each
 * execution, so a race or a failure can aim at a statement that an earlier execution recorded.
 * Background traffic and a driver's housekeeping vary, and are not recorded.
 *
 * Requests, pollers and a pool's health checks all send the same BEGIN. So a transaction is
 * recorded, and gets its owner, only with its first statement that touches data.
 */
import { isKeyValue, protocolNamed } from '../../core/protocols/registry.ts';
import { type Clock, clockMs } from '../../core/time.ts';
import { isClaim } from '../wire/consumers.ts';
import type { OpenExchange } from '../wire/policy.ts';
import type { ClientRequest, ScheduledChannel, TrackedStatement } from './channel.ts';
import { isHousekeeping, templateOf } from './templates.ts';
import type { RequestState, TrafficProfile } from './traffic-profile.ts';

/** The latest transaction on a connection. A statement in autocommit mode counts as one. */
interface Transaction {
  begin?: OpenExchange;
  /** The first statement that was recorded. Its owner also owns the later statements. */
  first?: TrackedStatement;
}

export class StatementRecorder {
  /** The client requests that have been announced. */
  readonly requests: ClientRequest[] = [];
  /**
   * The recorded statements. An `OpenExchange`, named `request` below, is a statement as decoded
   * from the wire, and not a client request.
   */
  readonly tracked = new Map<OpenExchange, TrackedStatement>();
  /** The recorded statements that are held or running. */
  readonly pending = new Set<TrackedStatement>();
  /** In a race, the request that has the turn. Otherwise the request that was sent last. */
  current: ClientRequest | undefined;
  /** When a recorded statement last arrived, was released or ended, or a request responded. */
  activeMs: number;
  /** The start of a leaked transaction that the connection's next user has continued. */
  inheritedTransaction: TrackedStatement | undefined;
  readonly #clock: Clock;
  readonly #profile: TrafficProfile;
  readonly #transactions = new Map<ScheduledChannel, Transaction>();
  /** How many statements have been recorded with each id prefix. */
  readonly #counts = new Map<string, number>();
  /** The statements that `track` has decided on, whether it recorded them or not. */
  readonly #seen = new WeakSet<OpenExchange>();
  /** The nodes whose poll has found a job. */
  readonly #nodesWithWork = new Set<string>();

  constructor(clock: Clock, profile: TrafficProfile) {
    this.#clock = clock;
    this.#profile = profile;
    this.activeMs = clockMs(clock);
  }

  /** The first statement of each SQL transaction that is open. */
  get openTransactions(): TrackedStatement[] {
    return [...this.#transactions].flatMap(([{ tap }, { first }]) => {
      const isLiveSql = tap.protocol !== undefined && tap.session !== undefined && !tap.isBroken;
      return first && isLiveSql && (tap.isInTransaction || tap.open.size > 0) ? first : [];
    });
  }

  /**
   * Whether a client request may be in progress. That is also true if none was announced, because
   * the requests that prepare the data for a test run unannounced.
   */
  get #mayRequestBeOpen(): boolean {
    const { requests } = this;
    return requests.length === 0 || requests.some((each) => each.respondedMs === undefined);
  }

  /**
   * Records a statement, or returns undefined if it is not part of the recording. A second call
   * for the same statement has no effect. `targetId` names the statement that is to fail.
   */
  track(
    channel: ScheduledChannel,
    request: OpenExchange,
    targetId?: string,
  ): TrackedStatement | undefined {
    if (this.#seen.has(request)) return this.tracked.get(request);
    this.#seen.add(request);
    const { exchange } = request;
    const continuesTransaction =
      request.isInTransaction || exchange.text === 'COMMIT /* implicit */';
    const transaction = (continuesTransaction ? this.#transactions.get(channel) : undefined) ?? {};
    this.#transactions.set(channel, transaction);
    if (isHousekeeping(exchange)) return undefined;
    const isBackground = this.#profile.isBackground(exchange, this.#mayRequestBeOpen);
    if (transaction.first !== undefined)
      return this.#continueTransaction(transaction.first, request, isBackground);
    if (isBegin(request)) transaction.begin = request;
    if (isEnd(request) || isBackground) return undefined;
    return this.#startTransaction(transaction, channel, request, targetId);
  }

  /** The recorded statements among these. */
  trackedOf(requests: Iterable<OpenExchange>): TrackedStatement[] {
    return [...requests].flatMap((request) => this.tracked.get(request) ?? []);
  }

  pendingOf(owner: ClientRequest): TrackedStatement[] {
    return [...this.pending].filter((each) => each.owner === owner);
  }

  statementEnded(channel: ScheduledChannel, request: OpenExchange): void {
    const { exchange, access } = request;
    const statement = this.tracked.get(request);
    if (statement === undefined) return this.#recordIfPollFoundWork(channel, request);
    this.pending.delete(statement);
    this.markActive(statement.owner);
    const { hasImplicitTransactions, errors } = protocolNamed(exchange.protocol!);
    if (hasImplicitTransactions) {
      // Only the reply shows that a transaction began implicitly.
      statement.facts.isInTransaction ||= channel.tap.isInTransaction && access.kind !== 'begin';
      // A deadlock ends the transaction, but an error packet has no status that says so.
      if (exchange.isError && errors?.rollsBack?.(exchange.result!))
        this.#transactions.delete(channel);
    } else if (exchange.result?.startsWith('NOSCRIPT') && !statement.facts.failure) {
      // The driver follows the failed EVALSHA with an EVAL, which takes over its id.
      this.tracked.delete(request);
      this.#changeCount(request, statement.owner, -1);
    }
  }

  markActive(owner: ClientRequest | undefined): void {
    this.activeMs = clockMs(this.#clock);
    if (owner) owner.activeMs = this.activeMs;
  }

  /**
   * Records a later statement of a transaction for the same owner, unless it shows that another
   * user has taken over the connection.
   */
  #continueTransaction(
    first: TrackedStatement,
    request: OpenExchange,
    isBackground: boolean,
  ): TrackedStatement | undefined {
    // If the owner has responded, the connection may be back in its pool and have another user.
    const hasResponded = first.owner?.respondedMs !== undefined;
    const isFromOtherUser = hasResponded && (isBegin(request) || isBackground);
    if (isEnd(request) || !isFromOtherUser) return this.#add(first.channel, request, first.owner);
    // A job's transaction may contain a poller's query, so only another BEGIN proves a leak.
    if (isBegin(request) && !isKeyValue(request.exchange.protocol))
      this.inheritedTransaction ??= first;
    return undefined;
  }

  /** Records the first statement of a transaction, and the BEGIN that has already passed. */
  #startTransaction(
    transaction: Transaction,
    channel: ScheduledChannel,
    request: OpenExchange,
    targetId: string | undefined,
  ): TrackedStatement | undefined {
    const owner = this.#inferOwner(request);
    // A BEGIN is recorded later, with the next statement, unless it is the one that must fail.
    if (isBegin(request) && this.#nextId(request, owner) !== targetId) return undefined;
    // A statement that claims a job while no request is open comes from a poller. Its interval was
    // too long for it to be seen while the service was idle, so it is learned now.
    if (!owner && !this.#mayRequestBeOpen && isClaim(request.exchange)) {
      this.#profile.learnBackground(request.exchange);
      return undefined;
    }
    const passedBegin = isBegin(request) ? undefined : transaction.begin;
    const begin = passedBegin && this.#add(channel, passedBegin, owner);
    transaction.first = this.#add(channel, request, owner);
    if (begin) transaction.first.beginId = begin.facts.id;
    return transaction.first;
  }

  /** A poll is background traffic until it finds a job. Then it starts the worker's statements. */
  #recordIfPollFoundWork(channel: ScheduledChannel, request: OpenExchange): void {
    if (isHousekeeping(request.exchange) || !this.#profile.hasFoundWork(request.exchange)) return;
    this.#nodesWithWork.add(request.exchange.from);
    // A plain read may only refresh a cache, and would then find the same rows forever.
    if (request.access.kind === 'read' && !request.access.locks) return;
    const poll = this.#add(channel, request, undefined);
    poll.facts.isSpared = true;
    this.#transactions.set(channel, { first: poll, ...this.#transactions.get(channel) });
  }

  /** Returns the client request that most likely caused a statement, or undefined for a worker. */
  #inferOwner(request: OpenExchange): ClientRequest | undefined {
    if (this.requests.length === 0) return undefined;
    const sender = request.exchange.from;
    const candidates = this.#requestsAt(sender);
    const unresponded = candidates.filter((each) => each.respondedMs === undefined);
    const state: RequestState =
      unresponded.length > 0 ? 'open' : candidates.length > 0 ? 'ended' : 'none';
    if (this.#profile.isFromWorker(request.exchange, state, this.#nodesWithWork.has(sender)))
      return undefined;
    // By default the owner is the request that has the turn, or else the latest one at this node.
    const likely = candidates.find((each) => each === this.current) ?? candidates.at(-1)!;
    // A request that waited inside the service, as for a mutex, can resume out of turn. It gets
    // the statement if that fits its undisturbed execution better, or the other request is done.
    const resumed = unresponded.find(
      (each) => each !== likely && !this.#awaitsReplyAt(each, sender),
    );
    if (resumed === undefined || this.#isExpectedOf(request, likely)) return likely;
    return !unresponded.includes(likely) || this.#isExpectedOf(request, resumed) ? resumed : likely;
  }

  /** The requests that were sent to this node, or that are calling it from another node. */
  #requestsAt(node: string): ClientRequest[] {
    const calls = [...this.pending].filter(
      (each) => each.isDelivered && each.request.exchange.to === node,
    );
    return this.requests.filter(
      (each) => (each.isSent && each.node === node) || calls.some(({ owner }) => owner === each),
    );
  }

  /** Whether the request has a statement from this node that is held, or whose reply is due. */
  #awaitsReplyAt(owner: ClientRequest, node: string): boolean {
    const heldReplies = [...this.#transactions.keys()].flatMap((channel) => channel.replies);
    return [...this.pending, ...heldReplies.flatMap((chunk) => chunk.statements)].some(
      (each) => each.owner === owner && each.request.exchange.from === node,
    );
  }

  /** Whether the owner's undisturbed execution has the id that this statement would get. */
  #isExpectedOf(request: OpenExchange, owner: ClientRequest): boolean {
    const usual = this.#profile.requests.get(owner.actor);
    return usual?.statementIds.has(this.#nextId(request, owner)) === true;
  }

  /** Adds a statement to the recording. It is late if its owner has already responded. */
  #add(
    channel: ScheduledChannel,
    request: OpenExchange,
    owner: ClientRequest | undefined,
  ): TrackedStatement {
    const isLate = owner?.respondedMs !== undefined;
    const facts = {
      id: this.#nextId(request, owner),
      isInTransaction: request.isInTransaction,
      possibleErrors: [],
      ...(owner && { actor: owner.actor }),
      ...(isLate && { isLate }),
      ...request.identity,
    };
    const hasEnded = request.exchange.endedNs !== undefined;
    const isDelivered = hasEnded || channel.tap.open.has(request);
    const statement = { request, channel, owner, facts, isDelivered };
    // An undelivered statement on the same channel is part of the same batch, and does not count.
    const runsInParallel = (other: TrackedStatement) =>
      other.channel !== channel || other.isDelivered;
    if (owner) owner.isConcurrent ||= isLate || this.pendingOf(owner).some(runsInParallel);
    this.#changeCount(request, owner, 1);
    this.tracked.set(request, statement);
    if (!hasEnded) this.pending.add(statement);
    this.markActive(owner);
    return statement;
  }

  #nextId(request: OpenExchange, owner: ClientRequest | undefined): string {
    const prefix = idPrefixOf(request, owner);
    return `${prefix}#${(this.#counts.get(prefix) ?? 0) + 1}`;
  }

  #changeCount(request: OpenExchange, owner: ClientRequest | undefined, change: number): void {
    const prefix = idPrefixOf(request, owner);
    this.#counts.set(prefix, (this.#counts.get(prefix) ?? 0) + change);
  }
}

const isBegin = ({ access }: OpenExchange): boolean =>
  access.kind === 'begin' && access.reads.length === 0;

const isEnd = ({ access }: OpenExchange): boolean =>
  access.kind === 'commit' || access.kind === 'rollback';

const idPrefixOf = ({ exchange }: OpenExchange, owner: ClientRequest | undefined): string =>
  `${owner?.actor ?? 'worker'}:${templateOf(exchange)}`;
