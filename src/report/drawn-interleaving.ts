/** Truncates a finding's interleaving, its table of database statements, to fit the page. */
import type { Interleaving, InterleavingRow } from '../core/findings/statements.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { textOfLine } from './text-table.ts';

const columnsMax = 3;
const rowsMax = 400;
const callersMax = 2;
/**
 * The limit for a string. It is longer than any logged statement, so that the `WHERE` at the end is
 * never cut off.
 */
const charsMax = 100_000;

export function drawnInterleaving({ interleaving }: Finding): Interleaving | undefined {
  if (interleaving === undefined || interleaving.rows.length === 0) return undefined;
  return {
    columns: interleaving.columns.slice(0, columnsMax).map((name) => textOfLine(name, 120)),
    guesses: (interleaving.guesses ?? []).slice(0, columnsMax).map((why) => textOfLine(why)),
    rows: interleaving.rows.slice(0, rowsMax).map(drawnRow),
  };
}

/** Puts every string of a row on one line, and shortens its list of callers. */
const drawnRow = (row: InterleavingRow): InterleavingRow =>
  Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      Array.isArray(value) ? value.slice(0, callersMax).map(drawnValue) : drawnValue(value),
    ]),
  ) as unknown as InterleavingRow;

const drawnValue = (value: unknown): unknown =>
  typeof value === 'string' ? textOfLine(value.replaceAll(/\r?\n\s*/g, ' '), charsMax) : value;
