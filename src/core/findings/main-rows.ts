/** Selects the rows of an interleaving that the page and the terminal have room for. */
import type { InterleavingRow } from './statements.ts';

/** Rows of older runs are not ranked. An isolation level is the best of the context. */
const relevanceOf = ({ relevance, text, trouble }: InterleavingRow): number =>
  relevance === contextMax && /isolation level/i.test(text)
    ? contextMax + 0.5
    : (relevance ?? (trouble === undefined ? 1 : 5));

/** Enough for two requests, each with a read and a write. */
const mainRowsMin = 6;
const contextMax = 2;

export const isConflict = (row: InterleavingRow): boolean => relevanceOf(row) >= 4;

/** At most `count` of the most relevant rows, in their original order. */
export function mainRows(rows: readonly InterleavingRow[], count: number): InterleavingRow[] {
  const ranked = rows.toSorted((a, b) => relevanceOf(b) - relevanceOf(a));
  // An arbitrary part of the context would distract from the conflict.
  const partial = Math.min(contextMax, ranked[count] ? relevanceOf(ranked[count]) : 0);
  const above = ranked.filter((row) => relevanceOf(row) > partial);
  const best = new Set((above.length >= mainRowsMin ? above : ranked).slice(0, count));
  return rows.filter((row) => best.has(row) && relevanceOf(row) > 0);
}

/** Includes those that the verdict left out. */
export const rowCount = (rows: readonly InterleavingRow[]): number =>
  rows.reduce((sum, { omitted = 1 }) => sum + omitted, 0);
