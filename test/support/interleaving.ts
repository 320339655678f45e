/** A lost update, buried among the other statements of an ORM. */
import type { Interleaving, InterleavingRow } from '../../src/core/findings/statements.ts';

type Row = Omit<InterleavingRow, 'timeNs'>;

export function buriedRace(changes: Partial<Row> = {}): Interleaving {
  const inBoth = (row: Row): Row[] => [
    { ...row, column: 0 },
    { ...row, column: 1 },
  ];
  const noise = (relevance: number): Row[] =>
    Array.from({ length: 20 }, (_, i) =>
      inBoth({ text: `SELECT … FROM tax WHERE zone = ${i}`, relevance }),
    ).flat();
  const write = { text: 'UPDATE stock SET n = 0, changed = CURRENT_TIMESTAMP WHERE id = 7' };
  const rows: Row[] = [
    ...inBoth({ kind: 'request', text: 'POST /buy', relevance: 3 }),
    ...noise(0),
    ...inBoth({
      text: 'SELECT … FROM stock WHERE id = 7',
      fullText: 'SELECT id, n, changed FROM stock WHERE id = $1',
      result: 'n=1',
      relevance: 5,
      ...changes,
    }),
    ...noise(1),
    { ...write, column: 0, relevance: 5, note: 'held back for 20 ms' },
    { ...write, column: 1, relevance: 5, isGuess: true, trouble: 'reply lost' },
  ];
  return {
    columns: ['buy 1', 'buy 2'],
    rows: rows.map((row, i) => Object.assign({ timeNs: i * 1e6 }, row)),
  };
}
