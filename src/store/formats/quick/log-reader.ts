/**
 * The fast path for Jepsen's logs, whose complete reader and reference is `../jepsen-log.ts`.
 *
 * What stands before the process decides whether a line is an operation, or only quotes one. So the
 * fast path reads only lines with the same prefix as the last operation: none in `history.txt`, or
 * a logger's name. Lines with a time differ in their prefix, and are left to the complete reader.
 */
import { internedNumberOf, knownNumberOf } from '../../../core/data/numbering.ts';
import {
  absent,
  entryTypes,
  newRow,
  numberOfPlain,
  typeNumbers,
} from '../../../core/history/entry-columns.ts';
import { type EntryType, isClient } from '../../../core/history/entry.ts';
import { beginList, dropLists } from '../../../core/history/lists.ts';
import { leftOut } from '../admission.ts';
import type { HistoryInProgress } from '../in-progress.ts';
import { copyOfText, internedSlice } from '../names.ts';
import type { QuickReader } from './quick-reader.ts';
import { type ByteCursor, byteCursor, codes, pointAt, readQuickValue, unusual } from './values.ts';

/** What the lines so far mean for the next one. Both readers keep it up to date. */
export interface LogContext {
  /** The last line that was read as an operation. */
  lastOperation: { readonly text: string; readonly line: number; readonly prefix: string };
  /** Whether the last log message may continue in the next line. */
  isInMessage: boolean;
}

export function quickLogReader(entries: HistoryInProgress, context: LogContext): QuickReader {
  const { columns } = entries;
  const cursor = byteCursor(columns, false);
  /** The cursor's bytes, with one character for each, so that their offsets are the same. */
  let text = '';
  let hasClient = false;
  const reader: QuickReader = {
    line: 0,
    read(bytes, from, end) {
      // The first invocation releases held completions (`../uninvoked.ts`), so it is not simple.
      hasClient ||= columns.length > 0 && isClient(columns.processes.at(-1)!);
      const { prefix } = context.lastOperation;
      if (!hasClient || from >= end || !plainWords.test(prefix)) return from;
      if (cursor.bytes !== bytes) {
        pointAt(cursor, bytes);
        text = bytes.toString('latin1', 0, end);
      }
      let lineStart = from;
      let previousStart = from;
      while (text.slice(lineStart, lineStart + prefix.length) === prefix) {
        cursor.at = lineStart + prefix.length;
        if (!addOperation(entries, cursor, text, reader.line)) break;
        previousStart = lineStart;
        lineStart = cursor.at + 1;
        reader.line++;
      }
      if (lineStart === from) return from;
      const lastLine = text.slice(previousStart, lineStart - 1);
      context.lastOperation = { text: lastLine, line: reader.line - 1, prefix };
      context.isInMessage = false;
      return lineStart;
    },
  };
  return reader;
}

/** Such a prefix has no time, and cannot be part of an operation, a string or a comment. */
const plainWords = /^(?:[\w.\t -]*[\t ])?$/;

/** Process, type and function, and then a keyword if nothing else follows. */
const head =
  /(\d{1,7})[\t ]+:(invoke|ok|fail|info)[\t ]+:([\w-]+)[\t ]+(?::([\w-]{1,100})(?=\n)|(?!:))/y;

/**
 * Adds the operation at the cursor, and moves to its line break. Returns false, and adds no entry,
 * if it is not simple or may have a problem.
 */
function addOperation(
  entries: HistoryInProgress,
  cursor: ByteCursor,
  text: string,
  line: number,
): boolean {
  head.lastIndex = cursor.at;
  const words = head.exec(text);
  if (words === null) return false;
  cursor.at = head.lastIndex;
  const { columns, admission } = entries;
  const { processes, functions, values } = columns.numberings;
  const client = Number(words[1]);
  const type = entryTypes.indexOf(words[2] as EntryType);
  const name = words[3]!;
  // Only a failure has its error in place of the value, as in `:fail :read :timeout`.
  const error = words[4];
  if (error !== undefined && type !== typeNumbers.fail && type !== typeNumbers.info) return false;
  // A new process or function gets the next number, but only once it has an entry.
  const process = knownNumberOf(processes, client) ?? processes.values.length;
  const f = knownNumberOf(functions, name) ?? functions.values.length;
  if (admission.admitNumbers(process, type, f, absent) === leftOut) return false;
  const value = error === undefined ? readLastValue(cursor) : numberOfPlain(values, null);
  if (value === unusual) return false;
  if (process === processes.values.length) internedNumberOf(processes, client);
  if (f === functions.values.length) internedNumberOf(functions, copyOfText(name));
  const row = newRow(columns);
  columns.process[row] = process;
  columns.type[row] = type;
  columns.f[row] = f;
  columns.key[row] = absent;
  columns.node[row] = absent;
  columns.value[row] = value;
  if (error !== undefined) columns.errors.set(row, internedSlice(error, 0, error.length));
  // One client's entry without a time makes `settleTimes` drop all times.
  columns.timeNs = undefined;
  entries.lines.add(row, line);
  admission.added(row);
  return true;
}

/** Reads a simple value that ends its line. Anything else is `unusual`, and adds no list. */
function readLastValue(cursor: ByteCursor): number {
  const { lists } = cursor.columns;
  const lengthBefore = lists.length;
  const begin = beginList();
  const value = readQuickValue(cursor);
  if (value !== unusual && cursor.bytes[cursor.at] === codes.newline) return value;
  lists.length = lengthBefore;
  dropLists(begin);
  return unusual;
}
