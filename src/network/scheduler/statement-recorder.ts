/**
 * The statements of one execution: whose they are, and their ids.
 *
 * Requests, pollers and a pool's health checks all send the same BEGIN. So a transaction is
 * recorded, and gets its owner, only with its first statement that touches data.
 */
import { isKeyValue, protocolNamed } from '../../core/protocols/registry.ts';
import { isClaim } from '../wire/consumers.ts';
import type { OpenExchange } from '../wire/policy.ts';
import type { ScheduledChannel, ClientRequest, TrackedStatement } from './channel.ts';
import type { TrafficProfile } from './traffic-profile.ts';
import { isHousekeeping, templateOf } from './templates.ts';

/** A statement in autocommit mode counts as one. */
interface Transaction {
  begin?: OpenExchange;
  first?: TrackedStatement;
}

export class StatementRecorder {
  readonly owners: ClientRequest[] = [];
  readonly tracked = new Map<OpenExchange, TrackedStatement>();
  /** Held or running. */
  readonly pending = new Set<TrackedStatement>();
  /** The request that may move, or the one that was sent last. */
  turn: ClientRequest | undefined;
  activeMs = performance.now();
  /** The start of a transaction that its request left open, and another user continued. */
  takenOver: TrackedStatement | undefined;
  readonly #habits: TrafficProfile;
  readonly #transactions = new Map<ScheduledChannel, Transaction>();
  readonly #counts = new Map<string, number>();
  readonly #seen = new WeakSet<OpenExchange>();
  /** The nodes whose poll has found work. */
  readonly #working = new Set<string>();

  constructor(habits: TrafficProfile) {
    this.#habits = habits;
  }

  /** The first statement of each SQL transaction that is open. */
  get openTransactions(): TrackedStatement[] {
    return [...this.#transactions].flatMap(([{ tap }, { first }]) => {
      const isLive = tap.protocol !== undefined && tap.session !== undefined && !tap.isBroken;
      return first && isLive && (tap.isInTransaction || tap.open.size > 0) ? first : [];
    });
  }

  /** The requests that lead up to a subject are not announced. */
  get #mayBeServing(): boolean {
    return this.owners.length === 0 || this.owners.some((each) => each.respondedMs === undefined);
  }

  /** Undefined for what is not recorded. `wantedId` is the statement that is to fail. */
  track(
    channel: ScheduledChannel,
    request: OpenExchange,
    wantedId?: string,
  ): TrackedStatement | undefined {
    if (this.#seen.has(request)) return this.tracked.get(request);
    this.#seen.add(request);
    const { exchange, access } = request;
    const isEnd = access.kind === 'commit' || access.kind === 'rollback';
    const isBegin = access.kind === 'begin' && access.reads.length === 0;
    const continues = request.isInTransaction || exchange.text === 'COMMIT /* implicit */';
    const transaction = (continues && this.#transactions.get(channel)) || {};
    this.#transactions.set(channel, transaction);
    if (isHousekeeping(exchange)) return undefined;
    const { first } = transaction;
    const isBackground = this.#habits.isBackground(exchange, this.#mayBeServing);
    if (first !== undefined) {
      const isForeign = first.owner?.respondedMs !== undefined && (isBegin || isBackground);
      if (isEnd || !isForeign) return this.#add(channel, request, first.owner);
      // A job's transaction may contain a poller's query, so only another BEGIN proves a leak.
      if (isBegin && !isKeyValue(exchange.protocol)) this.takenOver ??= first;
      return undefined;
    }
    if (isBegin) transaction.begin = request;
    if (isEnd || isBackground) return undefined;
    const owner = this.#ownerOf(request);
    if (isBegin && this.#nextId(request, owner) !== wantedId) return undefined;
    // A poller that is too slow to have been learned.
    if (!owner && !this.#mayBeServing && isClaim(exchange)) {
      this.#habits.learnIdle(exchange);
      return undefined;
    }
    const begin = !isBegin && transaction.begin && this.#add(channel, transaction.begin, owner);
    transaction.first = this.#add(channel, request, owner);
    if (begin) transaction.first.beginId = begin.facts.id;
    return transaction.first;
  }

  ended(channel: ScheduledChannel, request: OpenExchange): void {
    const { exchange, access } = request;
    const tracked = this.tracked.get(request);
    if (tracked === undefined) return this.#polled(channel, request);
    this.pending.delete(tracked);
    this.touch(tracked.owner);
    const { hasImplicitTransactions, errors } = protocolNamed(exchange.protocol!);
    if (hasImplicitTransactions) {
      // Only the reply shows an implicit BEGIN, and the error of a deadlock has no status.
      tracked.facts.isInTransaction ||= channel.tap.isInTransaction && access.kind !== 'begin';
      if (exchange.isError && errors?.rollsBack?.(exchange.result!))
        this.#transactions.delete(channel);
    } else if (exchange.result?.startsWith('NOSCRIPT') && !tracked.facts.failure) {
      // The EVAL that follows takes over the id.
      this.tracked.delete(request);
      this.#count(request, tracked.owner, -1);
    }
  }

  touch(owner: ClientRequest | undefined): void {
    this.activeMs = performance.now();
    if (owner) owner.activeMs = this.activeMs;
  }

  pendingOf(owner: ClientRequest): TrackedStatement[] {
    return [...this.pending].filter((each) => each.owner === owner);
  }

  #polled(channel: ScheduledChannel, request: OpenExchange): void {
    if (isHousekeeping(request.exchange) || !this.#habits.hasFoundWork(request.exchange)) return;
    this.#working.add(request.exchange.from);
    // A plain read may only refresh a cache, and would then find the same rows forever.
    if (request.access.kind === 'read' && !request.access.locks) return;
    const poll = this.#add(channel, request, undefined);
    poll.facts.isSpared = true;
    this.#transactions.set(channel, { first: poll, ...this.#transactions.get(channel) });
  }

  #ownerOf(request: OpenExchange): ClientRequest | undefined {
    if (this.owners.length === 0) return undefined;
    const { from } = request.exchange;
    // A role that is being called works for its caller.
    const calls = [...this.pending].filter(
      (each) => each.isDelivered && each.request.exchange.to === from,
    );
    const here = this.owners.filter(
      (each) => (each.isSent && each.node === from) || calls.some(({ owner }) => owner === each),
    );
    const open = here.filter((each) => each.respondedMs === undefined);
    const state = open.length > 0 ? 'open' : here.length > 0 ? 'ended' : 'none';
    if (this.#habits.isWorkers(request.exchange, state, this.#working.has(from))) return undefined;
    const likely = here.find((each) => each === this.turn) ?? here.at(-1)!;
    // A request that waited inside the process, as for a mutex, resumes out of turn.
    const waiting = open.find((each) => each !== likely && !this.#isStopped(each, from));
    if (waiting === undefined || this.#isUsual(request, likely)) return likely;
    return !open.includes(likely) || this.#isUsual(request, waiting) ? waiting : likely;
  }

  #isStopped(owner: ClientRequest, node: string): boolean {
    const replies = [...this.#transactions.keys()].flatMap((channel) => channel.replies);
    return [...this.pending, ...replies.flatMap((parcel) => parcel.statements)].some(
      (each) => each.owner === owner && each.request.exchange.from === node,
    );
  }

  #isUsual(request: OpenExchange, owner: ClientRequest): boolean {
    return this.#habits.usual.get(owner.actor)?.ids.has(this.#nextId(request, owner)) === true;
  }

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
    const tracked = { request, channel, owner, facts, isDelivered };
    if (owner)
      owner.isConcurrent ||=
        isLate ||
        this.pendingOf(owner).some((each) => each.channel !== channel || each.isDelivered);
    this.#count(request, owner, 1);
    this.tracked.set(request, tracked);
    if (!hasEnded) this.pending.add(tracked);
    this.touch(owner);
    return tracked;
  }

  #nextId(request: OpenExchange, owner: ClientRequest | undefined): string {
    const stem = stemOf(request, owner);
    return `${stem}#${(this.#counts.get(stem) ?? 0) + 1}`;
  }

  #count(request: OpenExchange, owner: ClientRequest | undefined, change: number): void {
    const stem = stemOf(request, owner);
    this.#counts.set(stem, (this.#counts.get(stem) ?? 0) + change);
  }
}

const stemOf = ({ exchange }: OpenExchange, owner: ClientRequest | undefined): string =>
  `${owner?.actor ?? 'worker'}:${templateOf(exchange)}`;
