/**
 * Splits long text into a headline and lines of limited length. Built-in checkers word their
 * findings to fit. Text that they quote, or that comes from a custom checker or an older run,
 * continues on further lines.
 */
import { shortened } from './visible-text.ts';

export const lineLengthMax = 160;
/** Leaves room for `invalid (liveness): `. */
export const headlineLengthMax = 140;

const jsonStart = /[[{]+"|\[[[{]/;

export const isHeadline = (text: string): boolean =>
  text.length <= headlineLengthMax && !jsonStart.test(text);

/** The first wording that fits in a headline, or else the last. */
export const firstHeadline = (...wordings: readonly string[]): string =>
  wordings.find(isHeadline) ?? wordings.at(-1)!;

export const asSentence = (clause: string): string =>
  `${clause.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase())}.`;

/** Splits a summary into a headline and further lines. */
export function headlineAndRest(summary: string): [headline: string, ...rest: string[]] {
  if (isHeadline(summary)) return [summary];
  const jsonAt = summary.search(jsonStart);
  // The punctuation at the end is dropped, and an ellipsis may be added.
  const aroundLimit = summary.slice(headlineLengthMax - 1, headlineLengthMax + 2);
  const room = headlineLengthMax + (/[,:;] /.test(aroundLimit) ? 1 : -1);
  const [head, rest] = splitAtClause(
    summary,
    jsonAt < clauseLengthMin ? room : Math.min(jsonAt, room),
  );
  const isClause = /[.,:;…]$/.test(head) || rest === '' || rest.startsWith('(');
  return [isClause ? head.replace(/[,:;]$/, '') : `${head}…`, ...linesOf(rest)];
}

export function linesOf(text: string): string[] {
  const lines: string[] = [];
  let rest = text;
  while (rest !== '') {
    const [line, remainder] = splitAtClause(rest, lineLengthMax);
    lines.push(line);
    rest = remainder;
  }
  return lines;
}

/** Joins the lines that `linesOf` made of one sentence. */
export function sentencesOf(lines: readonly string[]): string[] {
  const sentences: string[] = [];
  for (const line of lines) {
    const last = sentences.at(-1) ?? '.';
    const isCut = /[,:;]$/.test(last) || (!last.endsWith('.') && !/^[A-Z]/.test(line));
    const continues = (isCut || line.startsWith('⏎')) && last.length + line.length >= lineLengthMax;
    sentences.push(continues ? `${sentences.pop()} ${line}` : line);
  }
  return sentences;
}

const clauseLengthMin = 16;
/** Where to break, best first: between log lines, sentences, clauses outside parentheses, words. */
const breaks = [
  / (?=⏎)/g,
  /(?<=\.) (?=[A-Z])/g,
  /(?<=,) (?=for example)/g,
  /(?<=;)(?<!\([^)]*) /g,
  /(?<=:)(?<!\([^)]*) /g,
  /(?<=[,:;]) (?!\d)| (?=\()/g,
  / /g,
];

function splitAtClause(text: string, lengthMax: number): [string, string] {
  if (text.length <= lengthMax) return [text, ''];
  for (const pattern of breaks) {
    const matches = [...text.slice(0, 2 * lengthMax).matchAll(pattern)];
    const breakIndex = matches.findLast(({ index }) => index <= lengthMax)?.index ?? 0;
    if (breakIndex >= clauseLengthMin)
      return [text.slice(0, breakIndex), text.slice(breakIndex + 1)];
  }
  const head = shortened(text, lengthMax);
  return [head, text.slice(head.length - 1)];
}
