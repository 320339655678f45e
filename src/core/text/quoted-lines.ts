/**
 * Log lines that are quoted inside one sentence of a finding, such as a stack trace. The sentence
 * is stored as one string, and every output shows each quoted line on a separate line.
 */

export const lineBreak = ' ⏎ ';

/** A story is stored in lines of 160 characters, and a quoted line must fit beside its `⏎`. */
export const quotedLengthMax = 158;

/** The openings of sentences that quote output. `logOpening` must match those of logs. */
export const openings = {
  lastLines: (node: string): string => `Last lines of ${node}:`,
  sinceThen: (node: string): string => `Since then ${node} logged, rare lines first:`,
  printed: 'It printed:',
} as const;

const logOpening = /^(Last lines of \S+|Since then \S+ logged, rare lines first):/;

export const quotesLog = (sentence: string): boolean => logOpening.test(sentence);

/** `opening` ends with a colon. A long first line gets a break too, so that it is never wrapped. */
export function quotation(opening: string, lines: readonly string[]): string {
  const fits = opening.length + lines[0]!.length <= quotedLengthMax;
  return opening + (fits ? ' ' : lineBreak) + lines.join(lineBreak);
}

/** Separates a sentence from the lines that it quotes. Most sentences have none. */
export function splitQuotation(sentence: string): [prose: string, ...quoted: string[]] {
  const opening = sentence.startsWith(openings.printed)
    ? openings.printed
    : logOpening.exec(sentence)?.[0];
  if (opening === undefined) return sentence.split(lineBreak) as [string, ...string[]];
  const quoted = sentence.slice(opening.length).split(lineBreak);
  return [opening, ...quoted.map((line) => line.trim()).filter(Boolean)];
}
