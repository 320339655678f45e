/**
 * Reads transactions on registers, recorded by session and without times, one access per line:
 *
 *     w(KEY,VALUE,SESSION,TRANSACTION)   Plume, PolySI, IsoVista; transaction -1 was aborted
 *     w KEY VALUE                        AWDIT's tests; `---` ends a transaction, `===` a session
 *
 * In the first form, transaction 0 of session 0 is dropped if it does nothing but write zeros: it
 * then only states that registers start at 0.
 */
import { errorAtLine, shortJson } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { eachLine } from './lines.ts';
import type { Pieces } from './pieces.ts';
import { addSessions, type SessionTransaction } from './sessions.ts';

const plumeLine = /^([rw])\(\s*(-?\d+)\s*,\s*(-?\d+)\s*,\s*(\d+)\s*,\s*(-?\d+)\s*\)$/;
const awditLine = /^([rw])\s+(\w+)\s+(-?\d+)$/;

export const isSessionText = (head: string): boolean =>
  head.split('\n', 20).some((line) => plumeLine.test(line.trim()) || awditLine.test(line.trim()));

export const readSessionText = (pieces: Pieces, builder: HistoryBuilder): void =>
  addSessions(transactionsIn(pieces, builder), builder);

function transactionsIn(pieces: Pieces, { source, log }: HistoryBuilder): SessionTransaction[] {
  /** By `SESSION TRANSACTION`. */
  const transactions = new Map<string, SessionTransaction>();
  // AWDIT's lines name no session or transaction, so the separators are counted instead.
  let sessionCount = 0;
  let transactionCount = 0;
  let isPlume = false;
  const read = (text: string, line: number): void => {
    const match = plumeLine.exec(text) ?? awditLine.exec(text);
    if (match !== null) {
      const [, f, key, value, session = sessionCount, id = transactionCount] = match;
      isPlume ||= match[4] !== undefined;
      const name = `${session} ${id}`;
      const type = id === '-1' ? 'fail' : 'ok';
      if (!transactions.has(name))
        transactions.set(name, { process: Number(session), type, line, mops: [] });
      transactions.get(name)!.mops.push([f!, exact(key!), exact(value!)]);
    } else if (/^=+$/.test(text)) sessionCount++;
    else if (/^-+$/.test(text)) transactionCount++;
    // Any other line is a problem, except for comments and a title before the first access.
    else if (!isComment(text) && (transactions.size > 0 || !isTitle(text)))
      log.unreadable(
        errorAtLine(source, line, `expected a read or a write, found ${shortJson(text)}`),
      );
  };
  const last = eachLine(pieces, source, ({ text, line }) => read(text.trim(), line));
  read(last.rest.trim(), last.line);
  const onlyWritesZeros = transactions
    .get('0 0')
    ?.mops.every(([f, , value]) => f === 'w' && value === 0);
  if (isPlume && onlyWritesZeros === true) transactions.delete('0 0');
  return [...transactions.values()];
}

const isComment = (text: string): boolean => /^(?:$|#|\/\/|```)/.test(text);
const isTitle = (text: string): boolean => /\p{L}{3}/u.test(text) && !/^[rw]\b/.test(text);

/** Large numbers stay strings, because two of them could round to the same number. */
const exact = (text: string): number | string => (/^-?\d{1,15}$/.test(text) ? Number(text) : text);
