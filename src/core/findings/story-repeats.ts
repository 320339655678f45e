/**
 * Removes from a story what its headline has already said. Checkers, clues and logs each describe a
 * failure without knowing of the others, so the same message may reach a reader by all three.
 */
import { quotation, splitQuotation } from '../text/quoted-lines.ts';
import { sentencesOf } from '../text/sentences.ts';
import { servingNodeIn } from './story-topics.ts';

/** A shorter passage may recur by chance, and takes little room. */
const repeatLengthMin = 16;
/** Up to three words that only introduced the repeat, such as `Inside the nodes`. */
const introduction = /^(\w+ ){0,2}\w+\.$/;

/** Ignores punctuation, which changes where a headline is split into lines. */
const wordsOf = (text: string): string => ` ${text.replaceAll(/[\s.,:;…"]+/g, ' ').trim()} `;

export const isRepeat = (passage: string, headline: string): boolean =>
  passage.length >= repeatLengthMin && wordsOf(headline).includes(wordsOf(passage));

export const inStep = (step: string, summary: string): string => `in step ${step}, ${summary}`;

/** The summary without the sweep's step, which all findings of that step share. */
export const withoutStep = (summary: string): string => summary.replace(/^in step \S+, /, '');

/** Returns whole sentences. */
export function storyWithoutRepeats(story: readonly string[], headline: string): string[] {
  return withJoinedQuotations(sentencesOf(story)).flatMap((sentence) => {
    const [prose, ...quoted] = splitQuotation(sentence);
    // A quotation that adds a line stays whole, because a stack trace needs its message.
    if (quoted.length > 0) return quoted.every((line) => isRepeat(line, headline)) ? [] : sentence;
    const node = servingNodeIn(prose);
    if (node !== undefined && /\((?:read )?at ([^,)]+)/.exec(headline)?.[1] === node) return [];
    const rest = withoutRepeatedMessage(prose, headline);
    return rest !== prose && introduction.test(rest) ? [] : rest;
  });
}

/** `n1 gave up: MESSAGE; it had 3 entries.` becomes `n1 gave up; it had 3 entries.` */
export function withoutRepeatedMessage(sentence: string, headline: string): string {
  for (const { index } of sentence.matchAll(/: /g)) {
    const rest = sentence.slice(index + 2);
    const message = [rest, rest.split('; ', 1)[0]!].find((each) => isRepeat(each, headline));
    if (message !== undefined)
      return sentence.slice(0, index) + (rest.slice(message.length) || '.');
  }
  return sentence;
}

/** Joins neighbouring quotations with the same opening, and keeps each of their lines once. */
function withJoinedQuotations(sentences: readonly string[]): string[] {
  const joined: string[] = [];
  for (const sentence of sentences) {
    const [opening, ...quoted] = splitQuotation(sentence);
    const [lastOpening, ...lastQuoted] = splitQuotation(joined.at(-1) ?? '');
    const continues = quoted.length > 0 && opening === lastOpening && opening.endsWith(':');
    if (continues)
      joined.splice(-1, 1, quotation(opening, [...new Set([...lastQuoted, ...quoted])]));
    else joined.push(sentence);
  }
  return joined;
}
