/** The statements of a finding, within the limits of a page. */
import type { Interleaving, InterleavingRow } from '../core/findings/statements.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { textOfLine } from './text-table.ts';

const [columnsMax, rowsMax, charsMax] = [3, 100, 1000];

export function drawnInterleaving({ interleaving }: Finding): Interleaving | undefined {
  if (interleaving === undefined || interleaving.rows.length === 0) return undefined;
  return {
    columns: interleaving.columns.slice(0, columnsMax).map((name) => textOfLine(name, 120)),
    rows: interleaving.rows.slice(0, rowsMax).map(drawnRow),
  };
}

const drawnRow = (row: InterleavingRow): InterleavingRow =>
  Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      typeof value === 'string' ? textOfLine(value, charsMax) : value,
    ]),
  ) as unknown as InterleavingRow;
