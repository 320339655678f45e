/**
 * Colours for terminal output. Pipes and files get none, and NO_COLOR and FORCE_COLOR are
 * respected.
 *
 * A line may contain control sequences from a node or a file, which must not reach the terminal. So
 * dsp's own colours use a random token instead of the escape character until the line is written,
 * and only that token becomes a real escape.
 */
import { styleText } from 'node:util';
import { visibleLine } from '../core/text/visible-text.ts';

type Style = Parameters<typeof styleText>[0];

/** Created with the first colour, because loading `crypto` is a noticeable part of the start. */
let escapeToken: string | undefined;

/** The text in the given style, for stdout. */
export const paint = (style: Style, text: string): string =>
  styleText(style, visibleLine(text), { stream: process.stdout }).replaceAll(
    '\u001b',
    () => (escapeToken ??= crypto.randomUUID()),
  );

/**
 * The line as it is written to a terminal: with dsp's colours, and all other control characters
 * visible. CI commands are escaped too: `::error::` at the beginning of a line and `##vso[`
 * anywhere.
 */
export const terminalLine = (line: string): string =>
  (escapeToken === undefined ? [line] : line.split(escapeToken))
    .map(visibleLine)
    .join('\u001b')
    .replace(/^(\s*):(?=:)/, '$1\\u{3a}')
    .replaceAll(/#(?=#[\w.-]*\[)/g, '\\u{23}');
