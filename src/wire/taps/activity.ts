/**
 * Observes the taps, which each read one connection, and summarises each link: its traffic, its
 * idle transactions, and the consumers that poll or listen on it. A sweep, which tries one fault
 * after another, uses this to find damage that outlasts a fault. A claim is a request that takes a
 * job from a queue.
 */
import type { Writable } from '../../core/data/writable.ts';
import { type Link, linkName } from '../../core/model/ids.ts';
import { isKeyValue } from '../protocols/registry.ts';
import type { Consumer, IdleTransaction, LinkActivity } from '../../core/seams/activity.ts';
import type { ProtocolName } from '../../core/model/exchange.ts';
import { isBlockingPop, isClaim, shapeOf, updateSubscriptions, withoutTimes } from './consumers.ts';
import { isDurable } from './dropper.ts';
import { LeaseTracker } from './leases.ts';
import type { OpenExchange } from './policy.ts';
import type { WireResult } from '../protocols/common/reader.ts';
import { isEmptyResult } from '../results.ts';
import type { Chunk, Tap, TapObserver } from './tap.ts';

interface LinkTotals extends Link {
  protocol?: ProtocolName | undefined;
  requests: number;
  writes: number;
  /** The requests that commit, or that write outside of a transaction. */
  durable?: number;
  /**
   * By the request's text without its values, the least recently used first. `last` is the latest
   * request with its values.
   */
  readonly polls: Map<string, Writable<Consumer> & { last?: string }>;
}

interface Session {
  readonly totals: LinkTotals;
  readonly subscriptions: Set<string>;
  transaction?: OpenTransaction | undefined;
}

interface OpenTransaction {
  id: number;
  /** The candidates for `shownStatement`, oldest first. Most are never classified. */
  statements: OpenExchange[];
}

const pollsMax = 200;
const statementsMax = 16;

export class Activity implements TapObserver {
  readonly leases = new LeaseTracker();
  readonly #links = new Map<string, LinkTotals>();
  readonly #sessions = new WeakMap<Tap, Session>();
  /** Counting starts with the first `view`, since most runs need not classify every request. */
  #isCounting = false;
  /**
   * Gives a transaction a new id with each statement, so an unchanged id means that it was idle.
   */
  #statements = 0;

  delivered(tap: Tap, { requests }: Chunk): void {
    const { totals } = this.#sessionOf(tap);
    if (requests.length > 0) totals.protocol = tap.protocol;
    if (!this.#isCounting) return;
    // A chunk of an unknown protocol counts as one request that writes.
    const unread = tap.protocol === undefined ? 1 : 0;
    totals.requests += unread + requests.length;
    totals.writes += unread + requests.filter(({ access }) => access.kind === 'write').length;
    totals.durable = (totals.durable ?? 0) + requests.filter(isDurable).length;
  }

  replied(tap: Tap, request: OpenExchange, result: WireResult): void {
    const session = this.#sessionOf(tap);
    const { protocol } = request.exchange;
    if (!result.isError) updateSubscriptions(session.subscriptions, request.exchange);
    if (isKeyValue(protocol) || !tap.isInTransaction) session.transaction = undefined;
    else {
      const earlier = request.isInTransaction ? session.transaction : undefined;
      const transaction = (session.transaction = earlier ?? { id: 0, statements: [] });
      transaction.id = ++this.#statements;
      if (transaction.statements.push(request) > statementsMax)
        transaction.statements = [shownStatement(transaction)];
    }
    if (!this.#isCounting || result.isError) return;
    countPoll(session.totals, request, result);
    if (isKeyValue(protocol)) this.leases.replied(tap, request.exchange, result.text);
  }

  /** `open` has the taps of the connections that are open at both ends. */
  view(open: readonly Tap[]): LinkActivity[] {
    this.#isCounting = true;
    const working = open.filter((tap) => !tap.isBroken);
    const byLink = Map.groupBy(working, (tap) => this.#sessionOf(tap).totals);
    return [...this.#links.values()].map((totals) => this.#viewOf(totals, byLink.get(totals)));
  }

  #viewOf({ polls, ...totals }: LinkTotals, taps: readonly Tap[] = []): LinkActivity {
    const consumers = new Map<string, Consumer>();
    for (const [shape, { last: _, ...poll }] of polls) consumers.set(shape, poll);
    const markListening = (kind: Consumer['kind'], shape: string, text: string) =>
      consumers.set(shape, {
        kind,
        shape,
        text,
        ...initialCounts,
        ...consumers.get(shape),
        isListening: true,
      });
    const idleTransactions: IdleTransaction[] = [];
    let waiting = 0;
    for (const tap of taps) {
      const { subscriptions, transaction } = this.#sessionOf(tap);
      for (const text of subscriptions) markListening('subscription', text, text);
      const [first] = tap.open;
      if (first && isBlockingPop(first.exchange))
        markListening('claim', shapeOf(first.exchange), first.exchange.text);
      else if (tap.isWaiting) waiting += 1;
      else if (transaction && tap.protocol && tap.isInTransaction)
        idleTransactions.push(idleTransactionOf(transaction));
    }
    const leases = this.leases.usesOf(totals);
    return {
      ...totals,
      waiting,
      idleTransactions,
      consumers: [...consumers.values()],
      ...(taps.some((tap) => tap.isReplication) && { replicates: true }),
      ...(leases.length > 0 && { leases }),
    };
  }

  #sessionOf(tap: Tap): Session {
    const known = this.#sessions.get(tap);
    if (known !== undefined) return known;
    const { from, to } = tap.link;
    const name = linkName(tap.link);
    const totals = this.#links.get(name) ?? { from, to, requests: 0, writes: 0, polls: new Map() };
    const session = { totals, subscriptions: new Set<string>() };
    this.#links.set(name, totals);
    this.#sessions.set(tap, session);
    return session;
  }
}

function idleTransactionOf(transaction: OpenTransaction): IdleTransaction {
  const shown = shownStatement(transaction);
  const { exchange } = shown;
  return {
    text: exchange.text,
    hasLocks: takesLocks(shown),
    id: transaction.id,
    shape: shapeOf(exchange),
  };
}

/** The first statement that took locks, or else the latest one. */
const shownStatement = ({ statements }: OpenTransaction): OpenExchange =>
  statements.find(takesLocks) ?? statements.at(-1)!;

const takesLocks = ({ access }: OpenExchange): boolean =>
  access.kind === 'write' || access.locks === true;

const initialCounts = { replies: 0, emptyReplies: 0, isListening: false };

/**
 * Counts a reply to a request that may be a poll: a claim, or a repeated one that finds nothing.
 */
function countPoll(
  { polls }: LinkTotals,
  { exchange, access }: OpenExchange,
  result: WireResult,
): void {
  if (access.kind !== 'read' && access.kind !== 'write') return;
  const shape = shapeOf(exchange);
  const isEmpty = isEmptyResult(result.text);
  const kind = isClaim(exchange) ? 'claim' : 'poll';
  if (kind === 'poll' && !isEmpty && !polls.has(shape)) return;
  const poll = polls.get(shape) ?? { shape, kind, text: exchange.text, ...initialCounts, last: '' };
  const values = withoutTimes(exchange);
  poll.replies += 1;
  // A worker that looks up one new id after another also finds nothing, but does not poll.
  if (isEmpty && (kind === 'claim' || values === poll.last)) poll.emptyReplies += 1;
  poll.last = values;
  // Move the entry to the end of the map, and evict the oldest if the map is too large.
  polls.delete(shape);
  if (polls.set(shape, poll).size > pollsMax) polls.delete(polls.keys().next().value!);
}
