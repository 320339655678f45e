/**
 * Escapes text for Markdown: no markup, HTML or links, and no end of a table's cell.
 */
import { shortened, visibleLine } from '../../core/text/visible-text.ts';
import { withoutFloods } from '../../core/text/floods.ts';

/** Inline text, for a paragraph or a cell. */
export const markdownText = (text: string): string =>
  visibleLine(text)
    .replace(/[\\`*_{}[\]()#+!|~@:]/g, '\\$&')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replace(/www\./gi, (www) => `${www.slice(0, 3)}\\.`);

/** A block of code; its fence is longer than any run of backticks inside. */
export function codeBlock(text: string, language = ''): string {
  const runs = text.match(/`+/g) ?? [];
  const fence = '`'.repeat(Math.max(3, ...runs.map((run) => run.length + 1)));
  return `${fence}${language}\n${text.split('\n').map(visibleLine).join('\n')}\n${fence}`;
}

export const markdownTable = (
  head: readonly string[],
  rows: readonly (readonly string[])[],
): string =>
  [head, head.map(() => '---'), ...rows.map((row) => row.map(markdownText))]
    .map((row) => `| ${row.join(' | ')} |`)
    .join('\n');

/** A sentence that may quote a node, at any length. */
export const markdownLine = (text: string): string =>
  markdownText(shortened(withoutFloods(text), 500));

/** GitHub refuses an issue or a comment of more than 65,536 characters. Users add some too. */
const issueLengthMax = 60_000;

/** Joins the blocks. If they are too long, the longest are left out, so that commands stay. */
export function withinIssueLimit(blocks: readonly string[]): string {
  const omission = '(A part is left out here for its size.)';
  const kept = [...blocks];
  let length = blocks.reduce((sum, block) => sum + block.length + 2, 0);
  for (const [index, block] of [...blocks.entries()].toSorted(
    ([, a], [, b]) => b.length - a.length,
  )) {
    if (length <= issueLengthMax) break;
    kept[index] = omission;
    length -= block.length - omission.length;
  }
  return `${kept.join('\n\n')}\n`;
}
