/**
 * Splits long text into a headline and lines of limited length. Built-in checkers word their
 * findings to fit. Text that they quote, or that comes from a custom checker or an older run,
 * continues on further lines.
 */
import { quotesLog } from './quoted-lines.ts';
import { shortened } from './visible-text.ts';

export const lineLengthMax = 160;
/** Leaves room for `invalid (liveness): `. */
export const headlineLengthMax = 140;

/** The start of quoted JSON, such as `{"` or `[[`. A headline ends before it. */
const jsonStart = /[[{]+"|\[[[{]/;

export const isHeadline = (text: string): boolean =>
  text.length <= headlineLengthMax && !jsonStart.test(text);

/** The first wording that fits in a headline, or else the last. */
export const firstHeadline = (...wordings: readonly string[]): string =>
  wordings.find(isHeadline) ?? wordings.at(-1)!;

/** Adds a full stop, and capitalises the first word unless it is a name such as `n1`. */
export const asSentence = (clause: string): string =>
  `${clause.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase())}.`;

/** The start of a summary that says only where something happened. It may be empty. */
const location = /^(in step \S+, |without any fault, )?(key .{1,60}?: )?/;

/** Splits a summary into a headline, which goes beyond its location, and further lines. */
export function headlineAndRest(summary: string): [headline: string, ...rest: string[]] {
  if (isHeadline(summary)) return [summary];
  const jsonAt = summary.search(jsonStart);
  // The headline may be cut one character later if punctuation lies at the limit, because that is
  // dropped. Otherwise it is cut one earlier, to leave room for an ellipsis.
  const aroundLimit = summary.slice(headlineLengthMax - 1, headlineLengthMax + 2);
  const isQuoted = quotationTest(summary);
  const endsAtLimit = /[,:;] /.test(aroundLimit) && !isQuoted(headlineLengthMax);
  const cutMax = headlineLengthMax + (endsAtLimit ? 1 : -1);
  const cutMin = location.exec(summary)![0].length + clauseLengthMin;
  const [head, rest] = splitAtClause(
    summary,
    jsonAt < cutMin ? cutMax : Math.min(jsonAt, cutMax),
    cutMin,
    isQuoted,
  );
  // A cut at the end of a clause needs no ellipsis.
  const isClause = /[.,:;…]$/.test(head) || rest === '' || rest.startsWith('(');
  const isWhole = isClause && (head.endsWith('…') || !isQuoted(head.length));
  return [isWhole ? head.replace(/[,:;]$/, '') : `${head}…`, ...linesOf(rest)];
}

/** Returns a test for whether an index of `text` is between a pair of double quotes. */
function quotationTest(text: string): (index: number) => boolean {
  const quotations = [...text.matchAll(/(?<!\S)"[^"]*"/g)];
  return (at) =>
    quotations.some(({ 0: quoted, index }) => index < at && at < index + quoted.length);
}

/** Wraps the text into lines of at most `lineLengthMax`, if possible between clauses. */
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
    // A line continues the previous one if that ends in mid-sentence, or if it is a further quoted
    // log line (`⏎`), and only if the two were too long for one line.
    // A log line may end in any way, and is never wrapped.
    const isOpen = /[,:;]$/.test(last) || (!last.endsWith('.') && !/^[A-Z]/.test(line));
    const isCut = isOpen && (!quotesLog(last) || /^[^:]*:$/.test(last));
    const continues = (isCut || line.startsWith('⏎')) && last.length + line.length >= lineLengthMax;
    sentences.push(continues ? `${sentences.pop()} ${line}` : line);
  }
  return sentences;
}

/** A break must leave at least this many characters before it. */
const clauseLengthMin = 16;
const wordBreak = / /g;
/** Where to break, best first: between log lines, sentences, clauses outside parentheses, words. */
const breaks = [
  / (?=⏎)/g,
  /(?<=\.) (?=[A-Z])/g,
  /(?<=,) (?=for example)/g,
  /(?<=;)(?<!\([^)]*) /g,
  /(?<=:)(?<!\([^)]*) /g,
  /(?<=[,:;]) (?!\d)| (?=\()/g,
  wordBreak,
];

/**
 * Splits off at most `lengthMax` characters, at the last break of the best kind that fits. The
 * punctuation of a quotation does not end a clause of the text around it.
 */
function splitAtClause(
  text: string,
  lengthMax: number,
  lengthMin = clauseLengthMin,
  isQuoted: (index: number) => boolean = () => false,
): [string, string] {
  if (text.length <= lengthMax) return [text, ''];
  for (const pattern of breaks) {
    const matches = [...text.slice(0, 2 * lengthMax).matchAll(pattern)].filter(
      ({ index }) => pattern === wordBreak || !isQuoted(index),
    );
    const breakIndex = matches.findLast(({ index }) => index <= lengthMax)?.index ?? 0;
    if (breakIndex >= lengthMin) return [text.slice(0, breakIndex), text.slice(breakIndex + 1)];
  }
  // No break fits, so a word is cut. The ellipsis at the end of `head` is not part of `text`.
  const head = shortened(text, lengthMax);
  return [head, text.slice(head.length - 1)];
}
