/** The scoreboard as a table, for the terminal and for the manual. */
import type { Pair } from './pair.ts';
import type { Result } from './results.ts';
import { type BoardRow, boardRows, type BrokenRuns, type TwinRuns } from './rows.ts';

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
  'dsp',
];
const notRun = 'not run';
const tableInPage = /(?<=<!-- scoreboard -->\n)[^]*?(?=<!-- end of scoreboard -->)/;

export function terminalTable(pairs: readonly Pair[], results: readonly Result[]): string {
  const rows = [header, ...boardRows(pairs, results).map(cellsOf)];
  const widths = header.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const line = (row: Row): string =>
    row.map((cell, column) => cell.padEnd(widths[column]!)).join('  ');
  return rows.map((row) => line(row).trimEnd()).join('\n');
}

/** Rows without new results are kept, and their last column says which dsp they measured. */
export function withScoreboard(
  page: string,
  pairs: readonly Pair[],
  results: readonly Result[],
): string {
  const merged = boardRows(pairs, results, rowsInPage(page));
  const rows = pairs.flatMap((pair): Row[] => {
    const ofPair = merged.filter((row) => row.pair === pair.name);
    if (ofPair.length > 0) return ofPair.map(cellsOf);
    return [[pair.name, notRun].concat(header.slice(2).fill('-'))];
  });
  const line = (row: Row): string => `| ${row.join(' | ')} |`;
  const misses = pairs
    .filter(({ knownMiss }) => knownMiss !== undefined)
    .map(({ name, bug, knownMiss }) => line([`\`${name}\``, bug, knownMiss!]));
  const lines = [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)];
  if (misses.length > 0) lines.push('', '| known miss | bug | why |', '|---|---|---|', ...misses);
  return page.replace(tableInPage, () => `\n${lines.join('\n')}\n\n`);
}

export function rowsInPage(page: string): BoardRow[] {
  const table = tableInPage.exec(page)?.[0];
  if (table === undefined) throw new Error('the page lacks the markers of the scoreboard');
  return table
    .split('\n')
    .map((line) => line.slice(2, -2).split(' | '))
    .filter((cells) => cells.length === header.length && cells[1] !== notRun)
    .slice(1)
    .map(parseRow);
}

function cellsOf({ pair, run, broken, twin }: BoardRow): Row {
  const digests = new Set([broken, twin].flatMap((side) => side?.dsp ?? []));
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
    [...digests].join(' / '),
  ];
  return cells.map((cell) => String(cell ?? '-'));
}

function parseRow(cells: Row): BoardRow {
  const cell = (column: string): string => cells[header.indexOf(column)]!;
  const number = (column: string, index = 0): number =>
    Number(cell(column).split(/ of | \/ /)[index]);
  const digests = cell('dsp').split(' / ');
  const broken: BrokenRuns = {
    runs: number('found', 1),
    found: number('found'),
    rightStep: cell('right step') === '-' ? undefined : number('right step'),
    unknown: number('unknown'),
    seconds: number('seconds'),
    dsp: digests[0]!,
  };
  const twin: TwinRuns = {
    runs: number('twin accused', 1),
    accused: number('twin accused'),
    unknown: number('twin unknown'),
    seconds: number('seconds', 1),
    dsp: digests.at(-1)!,
  };
  return {
    pair: cell('pair'),
    run: cell('run'),
    broken: cell('found') === '-' ? undefined : broken,
    twin: cell('twin accused') === '-' ? undefined : twin,
  };
}
