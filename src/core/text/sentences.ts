/**
 * The length of headlines and of the lines of a story. Checkers word their findings to fit; text
 * that they quote, or that comes from a custom checker or an older run, continues on further lines.
 */
import { shortened } from './visible-text.ts';

export const lineLengthMax = 160;
/** Leaves room for `invalid (liveness): `. */
export const headlineLengthMax = 140;

const json = /[[{]+"|\[[[{]/;

export const isHeadline = (text: string): boolean =>
  text.length <= headlineLengthMax && !json.test(text);

/** The first wording that makes a headline, or else the last. */
export const firstHeadline = (...wordings: readonly string[]): string =>
  wordings.find(isHeadline) ?? wordings.at(-1)!;

export const asSentence = (clause: string): string =>
  `${clause.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase())}.`;

/** The headline, followed by the lines of what does not belong in it. */
export function headlineAndRest(summary: string): [headline: string, ...rest: string[]] {
  if (isHeadline(summary)) return [summary];
  const jsonAt = summary.search(json);
  // The punctuation at the end is dropped, and an ellipsis may be added.
  const room =
    headlineLengthMax +
    (/[,:;] /.test(summary.slice(headlineLengthMax - 1, headlineLengthMax + 2)) ? 1 : -1);
  const [head, rest] = splitAtClause(
    summary,
    jsonAt < clauseLengthMin ? room : Math.min(jsonAt, room),
  );
  const isClause = /[.,:;…]$/.test(head) || rest === '' || rest.startsWith('(');
  return [isClause ? head.replace(/[,:;]$/, '') : `${head}…`, ...linesOf(rest)];
}

export function linesOf(text: string): string[] {
  const lines: string[] = [];
  for (let [line, rest] = ['', text]; rest !== ''; lines.push(line))
    [line, rest] = splitAtClause(rest, lineLengthMax);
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
/** The best first: between log lines, sentences, clauses outside parentheses, and words. */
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
    const at =
      [...text.slice(0, 2 * lengthMax).matchAll(pattern)].findLast(
        ({ index }) => index <= lengthMax,
      )?.index ?? 0;
    if (at >= clauseLengthMin) return [text.slice(0, at), text.slice(at + 1)];
  }
  const head = shortened(text, lengthMax);
  return [head, text.slice(head.length - 1)];
}
