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
import { isKeyValue, isServiceCall, protocolNamed } from '../protocols/registry.ts';
import { type Clock, clockMs } from '../../core/time.ts';
import { isClaim } from '../taps/consumers.ts';
import type { OpenExchange } from '../taps/policy.ts';
import type { ClientRequest, ScheduledChannel, TrackedStatement } from './channel.ts';
import { isHousekeeping, templateOf } from './templates.ts';
import { keyOf, roleNameOf, type SenderState, type TrafficProfile } from './traffic-profile.ts';

/** The latest transaction on a connection. A statement in autocommit mode counts as one. */
interface Transaction {
  begin?: OpenExchange;
  /** The first statement that was recorded. Its owner also owns the later statements. */
  first?: TrackedStatement;
}

/**
 * The text that the PostgreSQL reader gives to a Sync message which commits an earlier write. It
 * belongs to that write's transaction, although no BEGIN has opened one.
 */
const implicitCommitText = 'COMMIT /* implicit */';

export class StatementRecorder {
  /** The client requests that have been announced. */
  readonly requests: ClientRequest[] = [];
  /** The recorded statements, by the form in which the wire layer decoded them. */
  readonly tracked = new Map<OpenExchange, TrackedStatement>();
  /** The recorded statements that are held or running. */
  readonly pending = new Set<TrackedStatement>();
  /** In a race, the request that has the turn. Otherwise the request that was sent last. */
  current: ClientRequest | undefined;
  /** When a recorded statement last arrived, was released or ended, or a request responded. */
  activeMs: number;
  /** The start of a leaked transaction that the next borrower of its connection has continued. */
  inheritedTransaction: TrackedStatement | undefined;
  readonly #clock: Clock;
  readonly #profile: TrafficProfile;
  readonly #transactions = new Map<ScheduledChannel, Transaction>();
  /** How many statements have been recorded with each id prefix. */
  readonly #counts = new Map<string, number>();
  /** The statements that `track` has decided on, whether it recorded them or not. */
  readonly #seen = new WeakSet<OpenExchange>();
  /** The nodes whose poll has found a job, or that have received a callback. */
  readonly #nodesWithJob = new Set<string>();
  /** The plain reads that have found work, by node and key, since the last write. */
  readonly #fruitfulReads = new Set<string>();
  /** The tables that were read, apparently by a poll, at the node of an open request. */
  readonly #hiddenReads = new Set<string>();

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
    return requests.length === 0 || requests.some(isOpen);
  }

  /**
   * Records a statement, or returns undefined if it is not part of the recording. A second call
   * for the same statement has no effect. `targetId` names the statement that is to fail.
   *
   *     the statement                              is recorded
   *     a driver's housekeeping                    never
   *     continues a recorded transaction           for that transaction's owner
   *     ends a transaction that was not recorded   never
   *     background traffic                         only if it finds a job, when it ends
   *     BEGIN                                      with the next statement
   *     any other                                  as the start of a transaction
   */
  track(
    channel: ScheduledChannel,
    decoded: OpenExchange,
    targetId?: string,
  ): TrackedStatement | undefined {
    if (this.#seen.has(decoded)) return this.tracked.get(decoded);
    this.#seen.add(decoded);
    const { exchange } = decoded;
    const transaction = this.#enterTransaction(channel, decoded);
    if (isHousekeeping(exchange)) return undefined;
    if (!this.#mayRequestBeOpen) this.#profile.learnVaryingValues(exchange);
    const isBackground = this.#profile.isBackground(exchange);
    if (isBackground) this.#noteHiddenRead(decoded);
    if (transaction.first !== undefined)
      return this.#continueTransaction(transaction.first, decoded, isBackground);
    if (isBegin(decoded)) transaction.begin = decoded;
    if (isEnd(decoded) || isBackground) return undefined;
    const owner = this.#inferOwner(decoded);
    // A BEGIN is recorded later, with the next statement, unless it is the one that must fail.
    if (isBegin(decoded) && this.#nextId(decoded, owner) !== targetId) return undefined;
    return this.#startTransaction(transaction, channel, decoded, owner);
  }

  /** Records a copy of a callback, which dsp itself is sending. */
  trackDelivery(channel: ScheduledChannel, decoded: OpenExchange): TrackedStatement {
    const statement = this.#add(channel, decoded, undefined);
    statement.isDelivered = true;
    return statement;
  }

  /** Records a leak: this nested BEGIN came from the connection's next borrower. */
  attributeToNextBorrower(begin: TrackedStatement): void {
    // A connection that has closed meanwhile may be the reason for the response.
    if (!this.pending.delete(begin)) return;
    this.tracked.delete(begin.decoded);
    this.#changeCount(begin.decoded, begin.owner, -1);
    this.inheritedTransaction ??= begin.nestedIn;
  }

  hasOpenRequestAt(node: string): boolean {
    return this.#requestsAt(node).some(isOpen);
  }

  /** Whether a request or a job may be the reason for a statement of this node. */
  mayBeBusy(node: string): boolean {
    return (
      this.requests.length === 0 || this.hasOpenRequestAt(node) || this.#nodesWithJob.has(node)
    );
  }

  /** The recorded statements among these. */
  trackedOf(statements: Iterable<OpenExchange>): TrackedStatement[] {
    const recorded = Array.from(statements, (decoded) => this.tracked.get(decoded));
    return recorded.filter((each) => each !== undefined);
  }

  pendingOf(owner: ClientRequest): TrackedStatement[] {
    return [...this.pending].filter((each) => each.owner === owner);
  }

  statementEnded(channel: ScheduledChannel, decoded: OpenExchange): void {
    const statement = this.tracked.get(decoded);
    if (statement === undefined) return this.#recordIfPollFoundWork(channel, decoded);
    this.pending.delete(statement);
    this.markActive(statement.owner);
    if (protocolNamed(decoded.exchange.protocol!).hasImplicitTransactions)
      this.#followImplicitTransaction(statement);
    else this.#forgetIfScriptIsMissing(statement);
  }

  markActive(owner: ClientRequest | undefined): void {
    this.activeMs = clockMs(this.#clock);
    if (owner) owner.activeMs = this.activeMs;
  }

  /**
   * A request and a timer may use the same query, such as an ORM's lookup by id. The request's read
   * is then not recorded, but a race must still be able to stop the request before its write.
   */
  #noteHiddenRead({ exchange, access }: OpenExchange): void {
    const { current } = this;
    if (current === undefined || !isOpen(current) || current.node !== exchange.from) return;
    if (access.kind === 'read') for (const table of access.reads) this.#hiddenReads.add(table);
  }

  /** Returns the channel's transaction if the statement continues it, and otherwise starts one. */
  #enterTransaction(channel: ScheduledChannel, decoded: OpenExchange): Transaction {
    const continues = decoded.isInTransaction || decoded.exchange.text === implicitCommitText;
    const latest = this.#transactions.get(channel);
    if (continues && latest !== undefined) return latest;
    const started: Transaction = {};
    this.#transactions.set(channel, started);
    return started;
  }

  /**
   * Records a later statement of a transaction for the same owner. Once that has responded, the
   * connection may be back in its pool with the transaction still open, and be lent again.
   */
  #continueTransaction(
    first: TrackedStatement,
    decoded: OpenExchange,
    isBackground: boolean,
  ): TrackedStatement | undefined {
    const mayBeLentAgain = first.owner?.respondedMs !== undefined;
    // Another BEGIN proves the leak, except on a connection to Redis, which is shared.
    if (mayBeLentAgain && isBegin(decoded)) {
      if (!isKeyValue(decoded.exchange.protocol)) this.inheritedTransaction ??= first;
      return undefined;
    }
    // Shown as the owner's, the next borrower's rollback would seem to disprove the leak.
    if (first === this.inheritedTransaction && decoded.access.kind === 'rollback') return undefined;
    // A poll is not the owner's. It proves no leak either, because a job may send the same query.
    if (mayBeLentAgain && isBackground && !isEnd(decoded)) return undefined;
    const statement = this.#add(first.channel, decoded, first.owner);
    if (first.owner && isBegin(decoded) && !isKeyValue(decoded.exchange.protocol))
      statement.nestedIn = first;
    return statement;
  }

  /** In MySQL, a statement may start or end a transaction, and only its reply shows that. */
  #followImplicitTransaction({ channel, decoded, facts }: TrackedStatement): void {
    const { exchange, access } = decoded;
    facts.isInTransaction ||= channel.tap.isInTransaction && access.kind !== 'begin';
    // A deadlock ends the transaction, but an error packet has no status that says so.
    const { errors } = protocolNamed(exchange.protocol!);
    if (exchange.isError && errors?.rollsBack?.(exchange.result!))
      this.#transactions.delete(channel);
  }

  /** A Redis driver follows a failed EVALSHA with an EVAL, which takes over its id. */
  #forgetIfScriptIsMissing({ decoded, owner, facts }: TrackedStatement): void {
    if (!decoded.exchange.result?.startsWith('NOSCRIPT') || facts.failure) return;
    this.tracked.delete(decoded);
    this.#changeCount(decoded, owner, -1);
  }

  /** Records the first statement of a transaction, and the BEGIN that has already passed. */
  #startTransaction(
    transaction: Transaction,
    channel: ScheduledChannel,
    decoded: OpenExchange,
    owner: ClientRequest | undefined,
  ): TrackedStatement | undefined {
    // A statement that claims a job while no request is open comes from a poller. Its interval was
    // too long for it to be seen while the service was idle, so it is learned now.
    if (!owner && !this.#mayRequestBeOpen && isClaim(decoded.exchange)) {
      this.#profile.learnBackground(decoded.exchange);
      return undefined;
    }
    const passedBegin = isBegin(decoded) ? undefined : transaction.begin;
    const begin = passedBegin && this.#add(channel, passedBegin, owner);
    transaction.first = this.#add(channel, decoded, owner);
    if (begin) transaction.first.beginId = begin.facts.id;
    return transaction.first;
  }

  /** A poll is background traffic until it finds a job. Then it starts the worker's statements. */
  #recordIfPollFoundWork(channel: ScheduledChannel, decoded: OpenExchange): void {
    if (isHousekeeping(decoded.exchange) || !this.#profile.hasFoundWork(decoded.exchange)) return;
    const { exchange, access } = decoded;
    this.#nodesWithJob.add(exchange.from);
    const isPlainRead = access.kind === 'read' && !access.locks;
    if (isPlainRead) {
      // It may only refresh a cache, and would then find the same rows forever. Or it may be a
      // request's own query.
      const read = `${exchange.from} ${keyOf(exchange)}`;
      if (this.#fruitfulReads.has(read) || this.hasOpenRequestAt(exchange.from)) return;
      if (!this.#profile.isBackground(exchange)) return;
      this.#fruitfulReads.add(read);
    }
    const poll = this.#add(channel, decoded, undefined);
    poll.facts.isSpared = true;
    poll.facts.isPoll = true;
    if (isPlainRead) return;
    const transaction = this.#transactions.get(channel) ?? {};
    transaction.first ??= poll;
    this.#transactions.set(channel, transaction);
  }

  /** Returns the client request that most likely caused a statement, or undefined for a worker. */
  #inferOwner(decoded: OpenExchange): ClientRequest | undefined {
    if (this.requests.length === 0) return undefined;
    const sender = decoded.exchange.from;
    const candidates = this.#requestsAt(sender);
    // A callback may reach any instance, and its statements must have the same ids on each.
    if (this.#isHandlingCallback(sender) && !candidates.some(isOpen)) return undefined;
    const senderState: SenderState = {
      request: requestStateOf(candidates),
      hasJob: this.#nodesWithJob.has(sender),
    };
    this.#profile.learnSource(decoded.exchange, senderState);
    if (this.#profile.isFromWorker(decoded.exchange, senderState)) return undefined;
    return this.#chooseOwner(decoded, candidates);
  }

  #isHandlingCallback(node: string): boolean {
    return this.pending
      .values()
      .some(({ facts, decoded }) => facts.isCallback && decoded.exchange.to === node);
  }

  /** Whether a node that the service has called is now calling the service, to change something. */
  #isCallback({ exchange, access }: OpenExchange): boolean {
    if (!isServiceCall(exchange.protocol) || access.kind !== 'write') return false;
    const callers = this.tracked
      .keys()
      .filter((call) => isServiceCall(call.exchange.protocol) && call.exchange.to === exchange.from)
      .filter((call) => !this.tracked.get(call)!.facts.isCallback)
      .map((call) => call.exchange.from)
      .toArray();
    if (callers.length === 0) return false;
    const service = [...callers, ...this.requests.map(({ node }) => node)].map(roleNameOf);
    return service.includes(roleNameOf(exchange.to));
  }

  /** Chooses among the client requests that the statement's sender has handled. */
  #chooseOwner(
    decoded: OpenExchange,
    candidates: readonly ClientRequest[],
  ): ClientRequest | undefined {
    // By default the owner is the request that has the turn, or else the latest one at this node.
    const likely = candidates.find((each) => each === this.current) ?? candidates.at(-1);
    if (likely === undefined) return undefined;
    // A request that waited inside the service, as for a mutex, can resume out of turn.
    const sender = decoded.exchange.from;
    const resumed = candidates.find(
      (each) => each !== likely && isOpen(each) && !this.#awaitsReplyAt(each, sender),
    );
    if (resumed === undefined) return likely;
    if (this.#isExpectedOf(decoded, likely)) return likely;
    if (this.#isExpectedOf(decoded, resumed)) return resumed;
    return isOpen(likely) ? likely : resumed;
  }

  /** The requests that were sent to this node, or that are calling it from another node. */
  #requestsAt(node: string): ClientRequest[] {
    const calls = [...this.pending].filter(
      (each) => each.isDelivered && each.decoded.exchange.to === node,
    );
    return this.requests.filter(
      (each) => (each.isSent && each.node === node) || calls.some(({ owner }) => owner === each),
    );
  }

  /** Whether the owner has a statement from this node whose reply has yet to be delivered. */
  #awaitsReplyAt(owner: ClientRequest, node: string): boolean {
    const heldReplies = [...this.#transactions.keys()].flatMap((channel) => channel.replies);
    return [...this.pending, ...heldReplies.flatMap((chunk) => chunk.statements)].some(
      (each) => each.owner === owner && each.decoded.exchange.from === node,
    );
  }

  /** Whether the owner's undisturbed execution has the id that this statement would get. */
  #isExpectedOf(decoded: OpenExchange, owner: ClientRequest): boolean {
    const usual = this.#profile.requests.get(owner.actor);
    return usual?.statementIds.has(this.#nextId(decoded, owner)) === true;
  }

  /** Adds a statement to the recording. It is late if its owner has already responded. */
  #add(
    channel: ScheduledChannel,
    decoded: OpenExchange,
    owner: ClientRequest | undefined,
  ): TrackedStatement {
    const isLate = owner?.respondedMs !== undefined;
    const followsHiddenRead = decoded.access.writes.some((table) => this.#hiddenReads.has(table));
    const isCallback = this.#isCallback(decoded);
    if (isCallback) this.#nodesWithJob.add(decoded.exchange.to);
    if (decoded.access.kind === 'write') this.#fruitfulReads.clear();
    const facts = {
      id: this.#nextId(decoded, owner),
      isInTransaction: decoded.isInTransaction,
      possibleErrors: [],
      ...(owner && { actor: owner.actor }),
      ...(isLate && { isLate }),
      ...(isCallback && { isCallback }),
      ...(followsHiddenRead && { followsHiddenRead }),
      ...decoded.identity,
    };
    const hasEnded = decoded.exchange.endedNs !== undefined;
    // The tap lists a statement as open once it has been sent on, as a BEGIN may have been.
    const isDelivered = hasEnded || channel.tap.open.has(decoded);
    const statement = { decoded, channel, owner, facts, isDelivered };
    // An undelivered statement on the same channel is part of the same batch, and does not count.
    const runsInParallel = (other: TrackedStatement) =>
      other.channel !== channel || other.isDelivered;
    if (owner) owner.isConcurrent ||= isLate || this.pendingOf(owner).some(runsInParallel);
    this.#changeCount(decoded, owner, 1);
    this.tracked.set(decoded, statement);
    if (!hasEnded) this.pending.add(statement);
    this.markActive(owner);
    return statement;
  }

  #nextId(decoded: OpenExchange, owner: ClientRequest | undefined): string {
    const prefix = idPrefixOf(decoded, owner);
    return `${prefix}#${(this.#counts.get(prefix) ?? 0) + 1}`;
  }

  #changeCount(decoded: OpenExchange, owner: ClientRequest | undefined, change: number): void {
    const prefix = idPrefixOf(decoded, owner);
    this.#counts.set(prefix, (this.#counts.get(prefix) ?? 0) + change);
  }
}

const isOpen = ({ respondedMs }: ClientRequest): boolean => respondedMs === undefined;

function requestStateOf(requests: readonly ClientRequest[]): SenderState['request'] {
  if (requests.length === 0) return 'none';
  return requests.some(isOpen) ? 'open' : 'ended';
}

/** Redis's WATCH also begins a transaction, but it reads keys, and so touches data. */
const isBegin = ({ access }: OpenExchange): boolean =>
  access.kind === 'begin' && access.reads.length === 0;

const isEnd = ({ access }: OpenExchange): boolean =>
  access.kind === 'commit' || access.kind === 'rollback';

const idPrefixOf = ({ exchange }: OpenExchange, owner: ClientRequest | undefined): string =>
  `${owner?.actor ?? 'worker'}:${templateOf(exchange)}`;
