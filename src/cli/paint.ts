/**
 * Colours for the terminal, and none for other outputs. NO_COLOR and FORCE_COLOR are respected.
 *
 * Lines may contain text from a node or a file with control sequences of its own. So dsp's own
 * colours use a random word instead of the escape character until the line is written: only these
 * become real control sequences.
 */
import { randomUUID } from 'node:crypto';
import { styleText } from 'node:util';
import { visibleLine } from '../core/text/visible-text.ts';

type Style = Parameters<typeof styleText>[0];

const ourEscape = randomUUID();

/** The text in the given style, for stdout. */
export const paint = (style: Style, text: string): string =>
  styleText(style, visibleLine(text), { stream: process.stdout }).replaceAll('\u001b', ourEscape);

/**
 * The line as it is written to a terminal: with dsp's colours, and all other control characters
 * visible. CI commands are escaped too: `::error::` at the beginning of a line and `##vso[`
 * anywhere.
 */
export const terminalLine = (line: string): string =>
  line
    .split(ourEscape)
    .map(visibleLine)
    .join('\u001b')
    .replace(/^(\s*):(?=:)/, '$1\\u{3a}')
    .replaceAll(/#(?=#[\w.-]*\[)/g, '\\u{23}');
