/**
 * stdout is for data, stderr for messages. All terminal and CI output passes through here as lines.
 * Control characters in a line are escaped, including newlines, which become `\n`.
 */
import { writeSync } from 'node:fs';
import { redactor } from '../redaction/current.ts';
import { visibleJson } from '../core/text/visible-text.ts';
import { terminalLine } from './paint.ts';

export type Lines = string | readonly string[];

/** The width of the terminal. Pipes and files have none, so their lines stay whole. */
export const terminalColumns = (): number =>
  process.stdout.columns > 0 ? process.stdout.columns : Infinity;

/** The width for lists, which are unreadable as one line even in a file. */
export const listColumns = (): number => process.stdout.columns || 80;

/** Writes data. */
export const print = (lines: Lines): void => void process.stdout.write(formatLines(lines));

/** Writes a message to stderr. */
export const printMessage = (lines: Lines): void => void process.stderr.write(formatLines(lines));

/**
 * Writes to stderr synchronously, bypassing buffers and the progress view, because the process may
 * be about to exit.
 */
export function printMessageSync(lines: Lines): void {
  try {
    writeSync(process.stderr.fd, formatLines(lines));
  } catch {
    printMessage(lines);
  }
}

export const printJson = (value: unknown): void => void process.stdout.write(jsonText(value));

export const printJsonMessage = (value: unknown): void =>
  void process.stderr.write(jsonText(value));

/** Writes commands for the CI that reads stdout. Their text must already be encoded. */
export const printCommands = (commands: readonly string[]): void =>
  void process.stdout.write(`${commands.join('\n')}\n`);

/** Hides known secrets, and escapes control characters other than dsp's own colours. */
const formatLines = (lines: Lines): string =>
  [lines]
    .flat()
    .map((line) => `${terminalLine(redactor().knownValues(line))}\n`)
    .join('');

const jsonText = (value: unknown): string => `${visibleJson(JSON.stringify(value, null, 2))}\n`;
