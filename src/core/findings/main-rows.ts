/**
 * Selects the most relevant rows of a table of interleaved statements, for outputs with little room
 * such as the terminal.
 */
import type { InterleavingRow } from './statements.ts';

/**
 * A row's relevance, with a default for older runs, which have none. A statement that sets the
 * isolation level ranks above other context.
 */
const relevanceOf = ({ relevance, text, trouble }: InterleavingRow): number =>
  relevance === contextMax && /isolation level/i.test(text)
    ? contextMax + 0.5
    : (relevance ?? (trouble === undefined ? 1 : 5));

/** Enough for two requests, each with a read and a write. */
const mainRowsMin = 6;
/** Rows up to this relevance are only context. */
const contextMax = 2;

export const isConflict = (row: InterleavingRow): boolean => relevanceOf(row) >= 4;

/** At most `count` of the most relevant rows, in their original order. */
export function mainRows(rows: readonly InterleavingRow[], count: number): InterleavingRow[] {
  const ranked = rows.toSorted((a, b) => relevanceOf(b) - relevanceOf(a));
  // If only some context rows of one rank fit, all are dropped: an arbitrary part would distract.
  const cutRelevance = Math.min(contextMax, ranked[count] ? relevanceOf(ranked[count]) : 0);
  const above = ranked.filter((row) => relevanceOf(row) > cutRelevance);
  const best = new Set((above.length >= mainRowsMin ? above : ranked).slice(0, count));
  return rows.filter((row) => best.has(row) && relevanceOf(row) > 0);
}

/** The number of statements, including those that the verdict omitted. */
export const rowCount = (rows: readonly InterleavingRow[]): number =>
  rows.reduce((sum, { omitted = 1 }) => sum + omitted, 0);
