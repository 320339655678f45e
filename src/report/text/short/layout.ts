/** Makes the blocks of a short result: labelled rows, lists of them, and preformatted lines. */
import { lineLengthMax } from '../../../core/text/sentences.ts';
import { cutToWidth, widthOf, wrapAtWords } from '../wrap.ts';
import { type Block, type Line, ranks } from './fit.ts';

/** Files and pipes have no width, so their text is measured for a window of this one. */
const assumedWidth = 100;
/** A narrower terminal scrolls, rather than losing most of the result. */
const widthMin = 80;
/** No result has room for more. */
const itemsMax = 20;
const wholeLinesMax = 8;
const labelWidth = 10;

const labelStyles: Readonly<Record<string, NonNullable<Line['mark']>['style']>> = {
  warning: 'yellow',
  violation: 'red',
};

/** A label and its text. The empty label continues the row above. */
export type Row = readonly [label: string, text: string];

export class Layout {
  readonly width: number;
  readonly #wraps: boolean;

  constructor(columns: number) {
    this.#wraps = Number.isFinite(columns) && columns >= widthMin;
    this.width = Number.isFinite(columns) ? Math.max(widthMin, columns) : assumedWidth;
  }

  /** The width of tables. */
  get tableWidth(): number {
    return Math.min(this.width, lineLengthMax);
  }

  /**
   * Cuts `text` to `linesMax` lines, which still finish with `ending`. In a file they are one
   * line, so that it can be searched.
   */
  text(text: string, linesMax: number, indent = '    ', ending = ''): Line[] {
    const lines = wrapAtWords(text + ending, this.width, indent);
    const rest = lines.splice(linesMax - 1);
    const joined = (parts: readonly string[]): string =>
      parts.map((part, index) => (index === 0 ? part : part.trimStart())).join(' ');
    if (rest.length === 1) lines.push(rest[0]!);
    if (rest.length > 1) lines.push(cutToWidth(joined(rest), this.width - ending.length) + ending);
    return (this.#wraps ? lines : [joined(lines)]).map((line) => ({ text: line }));
  }

  row([label, text]: Row, linesMax: number, ending = ''): Line[] {
    const start = `  ${label.padEnd(labelWidth)} `;
    const [first, ...rest] = this.text(start + text, linesMax, ' '.repeat(widthOf(start)), ending);
    return [labelled(label, first!.text), ...rest];
  }

  /** The first row is the header. The first column is cut if the others need its room. */
  table(rows: readonly (readonly string[])[]): Line[] {
    const [labelsWidth = 0, ...widths] = (rows[0] ?? []).map((_, column) =>
      Math.max(...rows.map((row) => widthOf(row[column]!))),
    );
    const room = widths.reduce((left, width) => left - width - 2, this.width - 2);
    const width = Math.min(labelsWidth, Math.max(labelWidth, room));
    return rows.map(([label = '', ...cells], index) => {
      const figures = cells.map((cell, column) => cell.padStart(widths[column]!));
      const text = ['', cutToWidth(label, width).padEnd(width), ...figures].join('  ');
      return index === 0 ? { text, mark: { word: text.trim(), style: 'dim' } } : { text };
    });
  }

  /** Never cut or wrapped, so that it can be copied. */
  command([label, command]: Row, rank: number): Block {
    return [{ rank, lines: [labelled(label, `  ${label.padEnd(labelWidth)} ${command}`)] }];
  }

  /** One line at `rank`, and more of its text as far as there is room. */
  growingRow(row: Row | undefined, rank: number): Block {
    if (row === undefined) return [];
    return [
      { rank, lines: this.row(row, 1) },
      { rank: rank + ranks.important, lines: this.row(row, 2) },
      { rank: rank + ranks.spare, lines: this.row(row, wholeLinesMax) },
    ];
  }

  /**
   * Rows of one kind. The first is offered at `rank`, and each further one a little later, so that
   * lists share the room. The last row that is shown counts the others.
   */
  list(rows: readonly Row[], rank: number, linesEach = 1): Block {
    if (rows.length === 0) return [];
    const linesOf = (count: number, linesMax: number): Line[] =>
      rows.slice(0, count).flatMap((row, index) => {
        const others = index === count - 1 ? rows.length - count : 0;
        return this.row(row, linesMax, others > 0 ? ` (and ${others} more)` : '');
      });
    const countMax = Math.min(rows.length, itemsMax);
    return [
      { rank, lines: linesOf(1, 1) },
      ...Array.from({ length: countMax }, (_, index) => ({
        rank: rank + 1 + 3 * index,
        lines: linesOf(index + 1, linesEach),
      })),
      { rank: rank + ranks.spare + 3 * countMax, lines: linesOf(countMax, wholeLinesMax) },
    ];
  }
}

/** Lines that are shown whole or not at all. */
export const fixedBlock = (lines: readonly string[], rank: number): Block =>
  lines.length === 0 ? [] : [{ rank, lines: lines.map((text) => ({ text })) }];

const labelled = (label: string, text: string): Line =>
  label === '' ? { text } : { text, mark: { word: label, style: labelStyles[label] ?? 'dim' } };
