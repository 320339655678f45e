/** Formats one statement or HTTP request as rows of a finding's picture (`interleaving.ts`). */
import { firstField } from '../../actions/http-request.ts';
import { present } from '../../../core/data/present.ts';
import type { InterleavingRow } from '../../../core/findings/statements.ts';
import { durationText } from '../../../core/text/duration.ts';
import { shortened } from '../../../core/text/visible-text.ts';
import { foldedText } from '../../../wire/folded.ts';
import { relevanceRanks } from './relevance.ts';
import { endNs, type LoggedStatement } from './statement.ts';
import { type Cell, isColumn, resultCells } from './values.ts';
import { framesOf } from './wire-story.ts';

type Position = Required<Pick<InterleavingRow, 'column' | 'relevance'>>;

/** Length limits. The folded one is for the details of a row of low relevance. */
const textLengthMax = 4000;
const foldedLengthMax = 600;
const resultLengthMax = 80;

/** Returns a row for the request and one for its response. GraphQL is named by its first field. */
export function requestRows(request: LoggedStatement, position: Position): InterleavingRow[] {
  const { from, to, arrivedNs, endedNs, result, isReplyLost } = request;
  const body = request.parameters.join(' ');
  const fullText = `${request.text} ${body}`.trim();
  // The body may be truncated, so it is not parsed as JSON.
  const query = /"query": ?"((?:[^"\\]|\\.)*)/.exec(body)?.[1] ?? '';
  const field = firstField(query.replaceAll('\\n', '\n').replaceAll('\\"', '"'));
  const text = shortened(field ? `${request.text} ${field}` : fullText, 160);
  const connection = `${from} → ${to}`;
  const start = {
    ...position,
    kind: 'request',
    timeNs: arrivedNs,
    text,
    connection,
    ...(text !== fullText && { fullText }),
  } as const;
  if (endedNs === undefined || result === undefined) return [{ ...start, trouble: 'no reply' }];
  // The start of an HTML page is not informative, so only the status remains.
  const reply = shortened(result.replace(/(?<=^\d+) +<.*/s, ''), resultLengthMax);
  const end = { kind: 'reply', timeNs: endedNs, text: reply } as const;
  const outcome = isReplyLost
    ? { trouble: 'the client never got this reply' }
    : { relevance: Math.min(position.relevance, relevanceRanks.related) };
  return [start, { ...position, ...end, ...outcome }];
}

/**
 * Returns one row, or two if the statement waited for the lock of `holder`. The second row has the
 * result and no connection. A long result is reduced to the `wanted` columns.
 */
export function statementRows(
  statement: LoggedStatement,
  position: Position,
  holder: string,
  wanted: readonly string[],
): InterleavingRow[] {
  const { from, to, arrivedNs, heldNs, waitedFor, isGuess, injectedBy, replacedStatus } = statement;
  const lengthMax = position.relevance > relevanceRanks.context ? textLengthMax : foldedLengthMax;
  const text = shortened(foldedText(statement), textLengthMax);
  const [place, ...callers] = framesOf(statement);
  const parameters = statement.parameters.map((value, i) => `$${i + 1} = ${value}`).join(', ');
  const notes = [
    heldNs && `held back for ${durationText(heldNs)} by dsp`,
    injectedBy && `injected by dsp's ${injectedBy}`,
    replacedStatus && `${to} had responded ${replacedStatus}`,
    waitedFor && `waits for ${holder} (connection ${waitedFor.connection})`,
  ];
  const first = {
    ...position,
    timeNs: arrivedNs,
    text,
    connection: `${from} → ${to}, connection ${statement.connection}`,
    ...present({
      fullText: text === statement.text ? undefined : shortened(statement.text, lengthMax),
      parameters: shortened(parameters, lengthMax) || undefined,
      note: notes.filter(Boolean).join('; ') || undefined,
      callers: callers.length > 0 ? callers : undefined,
      place,
      isGuess,
    }),
  };
  const outcome = outcomeOf(statement, wanted);
  if (waitedFor === undefined) return [{ ...first, ...outcome }];
  const until = waitedFor.until === 'deadlock' ? '' : `, at the other's ${waitedFor.until}`;
  const note = `resumes after ${durationText(endNs(statement) - arrivedNs)}${until}`;
  const relevance = outcome.trouble
    ? position.relevance
    : Math.min(position.relevance, relevanceRanks.related);
  const resumed = { timeNs: endNs(statement), text: `${/\S*/.exec(text)![0]} …`, note };
  return [first, { ...position, ...resumed, ...outcome, relevance }];
}

function outcomeOf(
  { from, text, access, result, isError, isReplyLost }: LoggedStatement,
  wanted: readonly string[],
): Pick<InterleavingRow, 'result' | 'trouble'> {
  if (result === undefined) return { trouble: 'no reply' };
  const troubles = [isError && `error ${result}`, isReplyLost && `${from} never got this reply`];
  // PostgreSQL replies to BEGIN with BEGIN, which is shown as OK.
  const isEcho = text.toUpperCase().startsWith(result) && !/\d/.test(result);
  return present({
    result: isError ? undefined : isEcho ? 'OK' : shortenResult(result, access.reads, wanted),
    trouble: troubles.filter(Boolean).join('; ') || undefined,
  });
}

/**
 * Removes the table prefix from column names. A long result keeps three columns: the wanted ones
 * first, and then amounts.
 */
function shortenResult(
  result: string,
  tables: readonly string[],
  wanted: readonly string[],
): string {
  const bare = (name: string): string => name.toLowerCase().replaceAll('_', '');
  // Turn `Order_state=` into `state=`. `prefixLength` counts the parts that spell the table.
  const plain = result.replaceAll(/(?<=^|[,;:] )\w+(?==)/g, (name) => {
    const parts = name.split('_');
    const prefixLength = parts.findIndex(
      (_, i) => bare(parts.slice(0, i).join('')) === bare(tables[0] ?? ''),
    );
    return parts.slice(Math.max(prefixLength, 0)).join('_');
  });
  const cells = resultCells(plain.split('; ', 1)[0]!);
  if (plain.length <= resultLengthMax || cells.length < 3)
    return shortened(plain, 2 * resultLengthMax);
  const weight = ([name, value]: Cell): number =>
    2 * Number(wanted.some((each) => isColumn(name.toLowerCase(), each))) +
    Number(/^-?\d+$/.test(value) && !/id$/i.test(name));
  // An ORM assigns a timestamp in every update, so timestamps are dropped.
  const kept = cells
    .filter(([, value]) => !/^'\d{4}-\d\d-\d\d.\d/.test(value))
    .toSorted((a, b) => weight(b) - weight(a))
    .slice(0, 3)
    .map((cell) => `${shortened(cell.join('='), resultLengthMax)}, `);
  // Keep the leading labels of the result, which each end in a colon.
  return `${/^([\w ]+: )*/.exec(plain)![0]}${kept.join('')}…`;
}
