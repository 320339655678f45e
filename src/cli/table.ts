/**
 * Formats rows of text as aligned columns without borders: easy to read, to copy and to process
 * with `cut`.
 */
import { stripVTControlCharacters } from 'node:util';
import { wrapAtWords } from '../report/text/wrap.ts';
import { terminalLine } from './paint.ts';

/**
 * Returns the table's lines. The width of the last column is not limited, and trailing spaces are
 * removed.
 */
export function textTableLines(rows: readonly (readonly string[])[], indent = ''): string[] {
  const cellWidths = rows.map((row) => row.map(width));
  const widths: number[] = [];
  for (const row of cellWidths)
    for (const [column, cellWidth] of row.entries())
      widths[column] = Math.max(widths[column] ?? 0, cellWidth);
  const padding = (row: number, column: number): string =>
    ' '.repeat(widths[column]! - cellWidths[row]![column]!);
  return rows
    .map(
      (cells, row) => indent + cells.map((cell, column) => cell + padding(row, column)).join('  '),
    )
    .map((line) => line.trimEnd());
}

/**
 * The least width to wrap to. Narrower text is harder to read than lines that the terminal breaks.
 */
const wrappedWidthMin = 16;

/** Wraps the last column, which must have no colours, so that the table fits into `columns`. */
export function wrappedTable(
  rows: readonly (readonly string[])[],
  columns: number,
  indent = '',
): string[] {
  // Lay the table out with a one-character last column, to measure the width of the others.
  const [marked = ''] = textTableLines(
    rows.map((row) => row.toSpliced(-1, 1, '|')),
    indent,
  );
  const room = Math.max(wrappedWidthMin, columns - width(marked) + 1);
  const wrapped = rows.flatMap((row) =>
    wrapAtWords(row.at(-1)!, room, '').map((line, lineIndex) =>
      (lineIndex === 0 ? row : row.map(() => '')).toSpliced(-1, 1, line),
    ),
  );
  return textTableLines(wrapped, indent);
}

const width = (cell: string): number => stripVTControlCharacters(terminalLine(cell)).length;
