/** Splits a command line into words with the quoting rules of a shell, and expands nothing. */
import { usageError } from '../errors.ts';

export function shellWords(line: string): string[] {
  // One token: white space, '…', "…", an escaped character, or plain characters. Tokens without
  // white space between them form one word.
  const part = /(\s+)|'([^']*)'|"((?:\\.|[^\\"])*)"|(\\.)|([^\s'"\\]+)/sy;
  const words: string[] = [];
  let isInWord = false;
  while (part.lastIndex < line.length) {
    const match = part.exec(line);
    if (match === null) throw usageError('a quote is not closed, or a backslash comes last');
    const [, space, single, double, escaped, plain] = match;
    const text = single ?? unescape(double ?? escaped ?? plain ?? '');
    if (space === undefined) words.push((isInWord ? words.pop()! : '') + text);
    isInWord = space === undefined;
  }
  return words;
}

/**
 * Resolves backslash escapes as Docker Compose does in its commands. Unlike a shell, it knows `\n`
 * and `\t`, and removes every other backslash.
 */
const unescape = (text: string): string =>
  text.replaceAll(/\\(.)/gs, (_, letter: string) => ({ n: '\n', t: '\t' })[letter] ?? letter);

/** The words of a line that needs no shell; otherwise undefined. */
export function plainWords(line: string): string[] | undefined {
  const words = line.trim().replace(/^exec\s+/, '');
  const isPlain = /^[\w./-]+( +[\w./:=@,+-]+)*$/.test(words);
  return isPlain ? words.split(/ +/) : undefined;
}
