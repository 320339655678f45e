/**
 * Selects the most relevant rows of a table of interleaved database statements, for outputs with
 * little room such as the terminal.
 *
 * A row's relevance is 0 (folded away), 1 or 2 (context), 3 (the request and commit around the
 * problem), 4 (writes of the affected data, and errors) or 5 (the problem itself, such as a race).
 */
import type { InterleavingRow } from '../../core/findings/statements.ts';

/**
 * A row's relevance. Older runs have none, so a row with an error counts as 5 and any other as 1. A
 * statement that sets the isolation level ranks above other context.
 */
const relevanceOf = ({ relevance, text, trouble }: InterleavingRow): number =>
  relevance === contextMax && /isolation level/i.test(text)
    ? contextMax + 0.5
    : (relevance ?? (trouble === undefined ? 1 : 5));

/** Context is dropped only if this many rows remain: two requests with a read and a write each. */
const mainRowsMin = 6;
/** Rows up to this relevance are only context. */
const contextMax = 2;

/** Whether the row shows the problem itself, a write of the affected data or an error. */
export const isConflict = (row: InterleavingRow): boolean => relevanceOf(row) >= 4;

/** At most `count` of the most relevant rows, in their original order. */
export function mainRows(rows: readonly InterleavingRow[], count: number): InterleavingRow[] {
  const ranked = rows.toSorted((a, b) => relevanceOf(b) - relevanceOf(a));
  // If only some context rows of one rank fit, all are dropped: an arbitrary part would distract.
  // `ranked[count]` is the best row that does not fit, so its rank is the one that is cut.
  const cutRelevance = Math.min(contextMax, ranked[count] ? relevanceOf(ranked[count]) : 0);
  const above = ranked.filter((row) => relevanceOf(row) > cutRelevance);
  const best = new Set((above.length >= mainRowsMin ? above : ranked).slice(0, count));
  return rows.filter((row) => best.has(row) && relevanceOf(row) > 0);
}

/** The number of statements, including those that the verdict omitted. */
export const rowCount = (rows: readonly InterleavingRow[]): number =>
  rows.reduce((sum, { omitted = 1 }) => sum + omitted, 0);
