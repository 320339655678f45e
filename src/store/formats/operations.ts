/**
 * The loop that the EDN and JSON readers share. It reads a sequence of operations, with or without
 * brackets around it, where an operation may span any number of lines. Prose before, between and
 * after them is skipped. After a malformed operation, reading resumes at the next line that starts
 * one.
 */
import { DspError } from '../../core/errors.ts';
import type { Scan } from './edn-tokens.ts';
import { errorAtLine, type RawOperation } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { LineError } from './line-error.ts';
import type { Pieces } from './pieces.ts';
import { isProse, noteProse } from './prose.ts';
import { type QuickForm, quickReader } from './quick/quick-reader.ts';
import { type TextWindow, textWindow } from './window.ts';

export interface Notation {
  /** Matches text that opens one bracket around the sequence. */
  readonly opening: RegExp;
  /** Skips what may separate operations. */
  readonly skipSpace: (scan: Scan) => void;
  readonly readOperation: (scan: Scan) => RawOperation;
  /** Matches a line that begins an operation, where reading resumes after a malformed one. */
  readonly begins: RegExp;
  readonly quick: QuickForm;
}

export function readOperations(
  pieces: Pieces,
  builder: HistoryBuilder,
  { opening, skipSpace, readOperation, begins, quick: form }: Notation,
): void {
  const { source, log } = builder;
  const window = textWindow(pieces, source);
  const quick = quickReader(builder.entries, form);
  const { scan } = window;
  const brackets: Bracket[] = [];
  let section: Section = 'before';
  for (;;) {
    // The fast path adds simple operations; this loop reads the first one that it cannot.
    if (section === 'among') window.readQuickly(quick);
    let { line } = scan;
    let operation: RawOperation;
    try {
      // Space is skipped in a read of its own. A failed read goes back to where it began, and
      // recovery must start at the malformed operation, or it would find the same one again.
      window.read(skipSpace);
      line = scan.line;
      if (scan.at >= scan.text.length) break;
      if (closeBracket(scan, brackets)) {
        section = 'after';
        continue;
      }
      if (skipProse(window, builder)) continue;
      if (section === 'before' && openBracket(window, opening, brackets)) continue;
      if (section === 'after') break;
      section = 'among';
      operation = window.read(readOperation);
    } catch (thrown) {
      log.unreadable(problemOfLine(thrown, source, line));
      window.skipToLine(begins);
      if (scan.at >= scan.text.length) return;
      continue;
    }
    builder.addRaw(operation, line);
  }
  const problem = problemAtEnd(scan, section, brackets.at(-1));
  if (problem !== undefined) log.unreadable(errorAtLine(source, scan.line, problem));
}

/** Where the reader is, relative to the operations. */
type Section = 'before' | 'among' | 'after';

interface Bracket {
  readonly close: string;
  readonly line: number;
}

/**
 * Returns the error for the operation that starts in `line`. If the parser failed in a later line,
 * it has run past the operation's missing end.
 */
function problemOfLine(thrown: unknown, source: string, line: number): DspError {
  if (!(thrown instanceof DspError)) throw thrown;
  const isHere = thrown instanceof LineError && thrown.line === line;
  return isHere ? thrown : errorAtLine(source, line, `the operation has no end: ${thrown.message}`);
}

function problemAtEnd(scan: Scan, section: Section, open: Bracket | undefined): string | undefined {
  if (scan.at < scan.text.length) return 'unexpected text after the end of the history';
  if (open !== undefined) return `missing ${open.close} for the bracket on line ${open.line}`;
  return section === 'before' ? 'the file has no operations' : undefined;
}

function openBracket(window: TextWindow, opening: RegExp, brackets: Bracket[]): boolean {
  const text = opening.exec(restOfLine(window))?.[0];
  if (text === undefined || brackets.length >= bracketsMax) return false;
  brackets.push({ close: text.includes('(') ? ')' : ']', line: window.scan.line });
  window.scan.at += text.length;
  return true;
}

function closeBracket(scan: Scan, brackets: Bracket[]): boolean {
  if (scan.text[scan.at] !== brackets.at(-1)?.close) return false;
  brackets.pop();
  scan.at++;
  return true;
}

function skipProse(window: TextWindow, builder: HistoryBuilder): boolean {
  const { scan } = window;
  if (scan.text[scan.at] === '{') return false;
  const text = restOfLine(window);
  if (text.length === proseCharactersMax || !isProse(text)) return false;
  noteProse(builder, text, scan.line);
  scan.at += text.length;
  return true;
}

/** Looks ahead without moving. */
function restOfLine(window: TextWindow): string {
  const rest = window.read((scan) => {
    const text = scan.text.slice(scan.at, scan.at + proseCharactersMax).split('\n', 1)[0]!;
    scan.at += text.length;
    return text;
  });
  window.scan.at -= rest.length;
  return rest;
}

const proseCharactersMax = 4096;
const bracketsMax = 8;
