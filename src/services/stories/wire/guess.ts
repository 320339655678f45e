/**
 * Guesses which request caused a transaction, when its node was serving several at once and no tag
 * or id decides.
 *
 * A first pass learns which words of a request usually end up in which columns. Then transactions
 * are assigned one by one, those with the most evidence first, each to the request with the best
 * heuristic score.
 */
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import { isKeyValue } from '../../../wire/protocols/registry.ts';
import { overlapOf } from './conflicts.ts';
import { endNs, sentNs, type LoggedStatement, tookEffect } from './statement.ts';
import { type Cell, valuesOf } from './values.ts';

/** The period in which a node serves one request. A hook's request has no action. */
export interface RequestSpan {
  readonly action: PerformedAction | undefined;
  readonly node: string | undefined;
  readonly fromNs: number;
  readonly toNs: number;
  readonly request: LoggedStatement | undefined;
  /** The words of the request and of its response. */
  readonly values: readonly Cell[];
  /** The transactions that have been attributed to the request so far. */
  readonly transactions: Transaction[];
}

export type Transaction = readonly LoggedStatement[];

export type Choice = readonly [Transaction, candidates: readonly RequestSpan[]];

/** Yields each transaction with its likeliest request. The caller adds it to `transactions`. */
export function* guessRequests(choices: readonly Choice[]): Generator<[Transaction, RequestSpan]> {
  // A copy is a word of a request that a transaction wrote to a column: see `copiesOf`.
  const copies = usualCopies(choices);
  // For each value, the actions whose transactions contained it.
  const seenBy = new Map<string, Set<unknown>>();
  // A transaction with little evidence may be background work, so it is assigned last.
  const priorityOf = ([transaction, spans]: Choice): number =>
    spans.some((span) => copiesOf(transaction, span).some((each) => copies.has(each)))
      ? 0
      : 1 + Number(transaction.length === 1);
  const ordered = choices
    .map((choice) => ({ choice, turn: priorityOf(choice), atNs: endNs(choice[0].at(-1)!) }))
    .toSorted((a, b) => a.turn - b.turn || a.atNs - b.atNs);
  for (const [transaction, spans] of ordered.map(({ choice }) => choice)) {
    const span = likeliest(transaction, spans, seenBy, copies);
    for (const value of allValues(transaction))
      seenBy.set(value, (seenBy.get(value) ?? new Set()).add(span.action ?? span));
    yield [transaction, span];
  }
}

/**
 * Finds the columns that nearly always receive the same word of a request. These distinguish a
 * transfer from 1 to 2 from a transfer from 2 to 1, which has the same values.
 */
function usualCopies(choices: readonly Choice[]): Set<string> {
  const counts = new Map<string, number>();
  // Count how often each column is written, and how often it gets each word of a request.
  for (const [transaction, spans] of choices) {
    const columns = writtenCells(transaction).map(([column]) => column);
    for (const each of new Set([
      ...columns,
      ...spans.flatMap((span) => copiesOf(transaction, span)),
    ]))
      counts.set(each, (counts.get(each) ?? 0) + 1);
  }
  const isUsual = (copy: string): boolean =>
    counts.get(copy)! > 0.95 * counts.get(copy.replace(/ ← \d+$/, ''))!;
  return new Set(counts.keys().filter(isUsual));
}

/**
 * Lists the request's words that the transaction wrote. `0 accounts.id ← 2` means that the first
 * write has the third word in the column `accounts.id`.
 */
const copiesOf = (transaction: Transaction, { values }: RequestSpan): string[] =>
  writtenCells(transaction).flatMap(([column, value]) =>
    values.flatMap(([, word], index) => (word === value ? `${column} ← ${index}` : [])),
  );

const writtenCells = (transaction: Transaction): Cell[] =>
  transaction
    .filter(({ access }) => access.kind === 'write')
    .slice(0, 8)
    .flatMap((write, index) =>
      valuesOf(write).rows.map(([name, value]): Cell => [
        `${index} ${write.access.writes[0]}.${name}`,
        value,
      ]),
    );

const allValues = (transaction: Transaction): Set<string> =>
  new Set(
    transaction
      .flatMap((each) => valuesOf(each).sent.concat(valuesOf(each).returned))
      .map(([, value]) => value),
  );

/**
 * Scores each candidate request. A request usually runs its transactions one at a time, each once,
 * and ends them before it replies. On a tie, the request that replies first wins, which leaves the
 * most time for the others.
 */
function likeliest(
  transaction: Transaction,
  spans: readonly RequestSpan[],
  seenBy: ReadonlyMap<string, ReadonlySet<unknown>>,
  copies: ReadonlySet<string>,
): RequestSpan {
  const first = transaction[0]!;
  const last = transaction.at(-1)!;
  const sent = new Set(transaction.flatMap((each) => valuesOf(each).sent.map((cell) => cell[1])));
  const seen = [...allValues(transaction)].flatMap((value) => seenBy.get(value) ?? []);
  const hasWritten = transaction.some(tookEffect);
  // A lock is requested, retried and released with one random value.
  const token = isKeyValue(first.protocol)
    ? / [\da-f-]{20,}\b/.exec(first.text.replace(/^EVALSHA \w+/, ''))?.[0]
    : undefined;
  const scoreOf = (span: RequestSpan): number => {
    const { action, request, toNs, values } = span;
    const earlier = span.transactions.slice(-recentMax);
    const sharedValues = new Set(values.map(([, value]) => value)).intersection(sent).size;
    const copied = copiesOf(transaction, span).filter((each) => copies.has(each)).length;
    // Counts values that only this action has seen, such as a session id or an order's code.
    const learned = seen.filter(
      (viewers) => viewers.size === 1 && viewers.has(action ?? span),
    ).length;
    const overlapsEarlier = earlier.some(
      (each) => sentNs(each[0]!) < endNs(last) && sentNs(first) < endNs(each.at(-1)!),
    );
    const isRepeat = earlier.some(
      (each) => shapeOf(each[0]!) === shapeOf(first) && each[1]?.text === transaction[1]?.text,
    );
    // Whether this reads a row that an already assigned, but later, transaction touches.
    const precedesWrite =
      first.access.kind === 'read' &&
      earlier.some(([each]) => each!.arrivedNs > endNs(last) && overlapOf(first, each!) === 2);
    const hasToken = token !== undefined && earlier.some(([each]) => each!.text.includes(token));
    // The weights are heuristic. The last two penalties are for a write by a request that got a
    // 4xx, and for a statement that arrived after the request had ended normally.
    return (
      3 * Math.min(sharedValues, 3) +
      3 * Math.min(copied, 2) +
      6 * Number(hasToken) +
      2 * Number(precedesWrite) +
      Math.min(learned, 4) / 2 +
      Number(earlier.at(-1)?.[0]!.connection === first.connection) / 4 -
      2.5 * Number(isRepeat) -
      (transaction.length === 1 ? 2 : isRepeat ? 12 : 6) * Number(overlapsEarlier) -
      8 * Number(hasWritten && request?.result?.startsWith('4') === true) -
      12 * Number(last.arrivedNs > toNs && request?.isError !== true && action?.outcome !== 'info')
    );
  };
  const scored = spans.map((span) => ({ span, score: scoreOf(span) }));
  return scored.toSorted((a, b) => b.score - a.score || a.span.toNs - b.span.toNs)[0]!.span;
}

/** What a repeated statement has in common: its text, or a key-value command with its key. */
const shapeOf = ({ protocol, text }: LoggedStatement): string =>
  isKeyValue(protocol) ? text.split(' ', 2).join(' ') : text;

/** How many of a request's latest transactions are compared. */
const recentMax = 50;
