/**
 * Finds the action that caused each statement. A transaction is attributed as a whole, by the first
 * of these that applies:
 *
 * 1. A tag: from the simulator, an HTTP header, or a `traceparent` in a SQL comment.
 * 2. The id of exactly one of the actions that its node was serving, among its values.
 * 3. A guess among those actions (`guess.ts`), which is marked with `isGuess`.
 *
 * What a node sends while it serves no request, as a worker does, belongs to no action.
 */
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { isKeyValue, isServiceCall } from '../../../wire/protocols/registry.ts';
import { nsPerSecond } from '../../../core/time.ts';
import { tagsOf } from '../../../sql/tags.ts';
import { type Choice, guessRequests, type RequestSpan, type Transaction } from './guess.ts';
import { sentNs, type LoggedStatement } from './statement.ts';
import { hasValue, valuesOf, wordsIn } from './values.ts';

/** How long a node may keep working on a request after its client has given up. */
const lingerNs = 2 * nsPerSecond;

/**
 * Sets `action` and `isGuess` on the statements. `sendsId` names the actions that send their id.
 */
export function attribute(
  all: readonly LoggedStatement[],
  performed: readonly PerformedAction[],
  sendsId: ReadonlySet<string>,
): void {
  const transactions = [...new Set(all.map(({ transaction }) => transaction))];
  transactions.forEach(spreadTags);
  const tagged = new Set(all.filter(({ action }) => action !== undefined).map(linkOf));
  // Where tags are in use, a statement without one is background work.
  const untagged = transactions.filter(([first]) => !tagged.has(linkOf(first!)));
  const firstUseNsByKey = new Map(
    performed.toReversed().map(({ key, callNs }) => [String(key), callNs]),
  );
  // An id that is also a workload key in use is ambiguous, so it identifies no action.
  const hasDistinctId = ({ action, id, returnNs }: PerformedAction): boolean =>
    sendsId.has(action) && (firstUseNsByKey.get(String(id)) ?? Infinity) >= returnNs + lingerNs;
  const undecided: Choice[] = [];
  for (const [transaction, activeSpans] of withSpans(untagged, spansOf(all, performed))) {
    const spans = activeSpans.filter((span) => !isOnOtherKey(transaction, span, firstUseNsByKey));
    const spansWithSentId = spans.filter(
      ({ action }) =>
        action &&
        hasDistinctId(action) &&
        transaction.some((each) => hasValue(valuesOf(each).sent, action.id)),
    );
    if (new Set(spansWithSentId.map(({ action }) => action)).size === 1)
      assign(transaction, spansWithSentId[0]!, false);
    else if (spans.length > 0)
      undecided.push([transaction, spansWithSentId.length > 0 ? spansWithSentId : spans]);
  }
  for (const [transaction, span] of guessRequests(undecided)) assign(transaction, span, true);
}

function assign(transaction: Transaction, span: RequestSpan, isGuess: boolean): void {
  span.transactions.push(transaction);
  const action = span.action?.id ?? span.request?.action;
  if (action === undefined) return;
  for (const each of transaction) Object.assign(each, { action }, isGuess && { isGuess });
}

const linkOf = ({ from, to }: LoggedStatement): string => `${from} ${to}`;

/** Extends a tag to the whole transaction, since drivers send `BEGIN` and `COMMIT` without one. */
function spreadTags(transaction: Transaction): void {
  const tags = transaction.map((each) => each.action ?? tagsOf(each.text).action);
  const first = tags.find((tag) => tag !== undefined);
  if (first !== undefined)
    transaction.forEach((each, index) => (each.action = tags[index] ?? first));
}

/**
 * Lists the spans: the periods in which a node served a request. They come from the logged
 * requests, and from the history for actions that have none in the log.
 */
function spansOf(
  all: readonly LoggedStatement[],
  performed: readonly PerformedAction[],
): RequestSpan[] {
  const byId = new Map(performed.map((action) => [action.id, action]));
  const requests = all.filter(({ protocol }) => isServiceCall(protocol));
  const logged = new Set(requests.map(({ action }) => action));
  const ofRequests = requests.map((request): RequestSpan => {
    const action = byId.get(request.action!);
    const {
      to: node,
      arrivedNs: fromNs,
      endedNs: toNs = (action?.returnNs ?? fromNs) + lingerNs,
    } = request;
    const values = [...valuesOf(request).sent, ...valuesOf(request).returned];
    return { action, node, fromNs, toNs, request, values, transactions: [] };
  });
  const ofHistory = performed
    .filter(({ id }) => !logged.has(id))
    .map((action): RequestSpan => {
      const { node, callNs: fromNs, returnNs: toNs, key } = action;
      const values = wordsIn([key, ...action.requests].join(' '));
      return { action, node, fromNs, toNs, request: undefined, values, transactions: [] };
    });
  return [...ofRequests, ...ofHistory].toSorted((a, b) => a.fromNs - b.fromNs);
}

/** Yields each transaction with the requests that its node was serving when it began. */
function* withSpans(
  transactions: readonly Transaction[],
  spans: readonly RequestSpan[],
): Generator<Choice> {
  let open: RequestSpan[] = [];
  let next = 0;
  for (const transaction of transactions.toSorted((a, b) => sentNs(a[0]!) - sentNs(b[0]!))) {
    const atNs = sentNs(transaction[0]!);
    const { from } = transaction[0]!;
    while (next < spans.length && spans[next]!.fromNs <= atNs) open.push(spans[next++]!);
    open = open.filter(({ toNs }) => toNs >= atNs);
    const isSender = ({ node, request }: RequestSpan): boolean =>
      from === clientsHost ? request === undefined : node === from;
    yield [transaction, open.filter(isSender)];
  }
}

/** Whether a Redis key is about other data, as `lock:cart:3` is for a request about cart 5. */
function isOnOtherKey(
  [first]: Transaction,
  { action, values }: RequestSpan,
  keys: ReadonlyMap<string, number>,
): boolean {
  if (!isKeyValue(first!.protocol) || !hasValue(values, action?.key)) return false;
  const { reads, writes } = first!.access;
  const named = wordsIn([...reads, ...writes].join(' ')).filter(([, word]) => keys.has(word));
  return named.length > 0 && !named.some(([, word]) => hasValue(values, word));
}
