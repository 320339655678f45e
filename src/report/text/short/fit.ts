/**
 * Fits a text to a number of lines. Each block of the text offers several forms, from a count to
 * the whole, and says how much each matters. Blocks keep their order, whatever their forms.
 */
import type { Paint } from '../terminal.ts';
import { widthOf } from '../wrap.ts';

export interface Line {
  readonly text: string;
  /** The first occurrence of `word` gets the style. Colour codes must not count for the width. */
  readonly mark?: { readonly word: string; readonly style: Parameters<Paint>[0] };
}

/** Lower ranks are served first. An `essential` form is shown even if it exceeds the limit. */
export const ranks = { essential: 0, important: 10, useful: 20, spare: 30 } as const;

export interface Form {
  readonly rank: number;
  readonly lines: readonly Line[];
}

/** Its forms, the shortest first. Without an essential one, it may be left out. */
export type Block = readonly Form[];

/** A line that is longer than `width` counts as the lines that a terminal makes of it. */
export function fit(blocks: readonly Block[], linesMax: number, width: number): Line[] {
  const heightOf = (lines: readonly Line[] = []): number =>
    lines.reduce((sum, { text }) => sum + Math.max(1, Math.ceil(widthOf(text) / width)), 0);
  const offers = blocks
    .flatMap((block) => block.map((form) => ({ block, form })))
    .toSorted((a, b) => a.form.rank - b.form.rank);
  const chosen = new Map<Block, Form>();
  let height = 0;
  for (const { block, form } of offers) {
    const growth = heightOf(form.lines) - heightOf(chosen.get(block)?.lines);
    if (form.rank !== ranks.essential && growth > 0 && height + growth > linesMax) continue;
    chosen.set(block, form);
    height += growth;
  }
  return blocks.flatMap((block) => chosen.get(block)?.lines ?? []);
}

export const painted = ({ text, mark }: Line, paint: Paint): string =>
  mark === undefined ? text : text.replace(mark.word, () => paint(mark.style, mark.word));
