/** Puts the scoreboard into the manual, between comments that name each block. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Pair, repository } from './pair.ts';
import type { BoardRow } from './rows.ts';
import { groupsTable, missesTable, summaryOf, totalsTable } from './summary.ts';

/** The new text of each page, by its absolute path. */
export function updatedPages(
  pairs: readonly Pair[],
  rows: readonly BoardRow[],
): Map<string, string> {
  const blocksByPage = {
    'docs/start/track-record.md': { 'scoreboard-summary': summaryOf(pairs, rows) },
    'docs/internals/scoreboard.md': {
      'scoreboard-totals': `\n${totalsTable(pairs, rows)}\n`,
      'scoreboard-misses': `\n${missesTable(pairs, rows)}\n`,
      'scoreboard-groups': `\n${groupsTable(pairs, rows)}\n`,
    },
  };
  const pages = new Map<string, string>();
  for (const [name, blocks] of Object.entries(blocksByPage)) {
    const path = join(repository, name);
    pages.set(path, withBlocks(readFileSync(path, 'utf8'), blocks));
  }
  return pages;
}

export function withBlocks(page: string, blocks: Readonly<Record<string, string>>): string {
  let updated = page;
  for (const [name, text] of Object.entries(blocks)) {
    const block = new RegExp(`(?<=<!-- ${name} -->)[^]*?(?=<!-- /${name} -->)`);
    if (!block.test(updated)) throw new Error(`a page lacks the markers of ${name}`);
    updated = updated.replace(block, () => `\n${text}\n`);
  }
  return updated;
}
