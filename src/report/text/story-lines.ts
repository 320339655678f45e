/** Lays out the sentences of a story. Quoted log lines, such as a stack trace, stay separate. */
import { withoutFloods } from '../../core/text/floods.ts';
import { splitQuotation } from '../../core/text/quoted-lines.ts';
import { linesOf } from '../../core/text/sentences.ts';
import { codeBlock, markdownLine } from './markdown.ts';

/** For terminals. `wrap` divides the sentence's own words into lines. */
export function sentenceLines(sentence: string, wrap = linesOf): string[] {
  const [prose, ...quoted] = splitQuotation(withoutFloods(sentence));
  if (quoted.length === 1) return wrap(`${prose} ${quoted[0]}`);
  return [...wrap(prose), ...quoted.map((line) => `  ${line}`)];
}

/** Returns blocks of Markdown. */
export function sentenceMarkdown(sentence: string): string[] {
  const [prose, ...quoted] = splitQuotation(withoutFloods(sentence));
  return [
    markdownLine(prose),
    ...(quoted.length > 0 ? [codeBlock(quoted.join('\n'), 'text')] : []),
  ];
}
