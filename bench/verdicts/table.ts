/** The scoreboard as a table for the terminal. */
import type { Pair } from './pair.ts';
import type { Result } from './results.ts';
import { type BoardRow, boardRows } from './rows.ts';

type Row = readonly string[];

const header: Row = [
  'pair',
  'run',
  'found',
  'missed',
  'unknown',
  'right step',
  'twin accused',
  'twin unknown',
  'seconds',
];

export function terminalTable(pairs: readonly Pair[], results: readonly Result[]): string {
  const rows = [header, ...boardRows(pairs, results).map(cellsOf)];
  const widths = header.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const line = (row: Row): string =>
    row.map((cell, column) => cell.padEnd(widths[column]!)).join('  ');
  return rows.map((row) => line(row).trimEnd()).join('\n');
}

function cellsOf({ pair, run, broken, twin }: BoardRow): Row {
  const cells = [
    pair,
    run,
    broken && `${broken.found} of ${broken.runs}`,
    broken && broken.runs - broken.found - broken.unknown,
    broken?.unknown,
    broken?.rightStep === undefined ? undefined : `${broken.rightStep} of ${broken.found}`,
    twin && `${twin.accused} of ${twin.runs}`,
    twin?.unknown,
    `${broken?.seconds ?? '-'} / ${twin?.seconds ?? '-'}`,
  ];
  return cells.map((cell) => String(cell ?? '-'));
}
