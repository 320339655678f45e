/** The scoreboard as a table, for the terminal and for the manual. */
import type { Pair } from './pair.ts';
import type { Result } from './results.ts';
import type { Outcome } from './score.ts';
import { isComplete } from './summary.ts';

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
  const rows = [header, ...pairs.flatMap((pair) => rowsOf(pair, results))];
  const widths = header.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const line = (row: Row): string =>
    row.map((cell, column) => cell.padEnd(widths[column]!)).join('  ');
  return rows.map((row) => line(row).trimEnd()).join('\n');
}

/**
 * A complete board replaces the table. Otherwise rows without new results are kept, and their last
 * column says which dsp they measured.
 */
export function withScoreboard(
  page: string,
  pairs: readonly Pair[],
  results: readonly Result[],
): string {
  const oldTable = tableInPage.exec(page)?.[0];
  if (oldTable === undefined) throw new Error('the page lacks the markers of the scoreboard');
  const keptLines = isComplete(pairs, results) ? [] : oldTable.split('\n');
  const oldRows = keptLines.map((line) => line.slice(2, -2).split(' | '));
  const rows = pairs.flatMap((pair): Row[] => {
    const old = oldRows.filter(([name, run]) => name === pair.name && run !== notRun);
    const byRun = new Map([...old, ...rowsOf(pair, results)].map((row) => [row[1], row]));
    if (byRun.size > 0) return [...byRun.values()];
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

/** One row for each way in which the pair was run. */
function rowsOf(pair: Pair, results: readonly Result[]): Row[] {
  const byRun = Map.groupBy(
    results.filter((result) => result.pair === pair.name),
    ({ form, busyLoops }) => (busyLoops > 0 ? `${form}, ${busyLoops} busy` : form),
  );
  return Array.from(byRun, ([run, ofRun]) => {
    const { broken = [], twin = [] } = Object.groupBy(ofRun, ({ side }) => side);
    const found = having(broken, ['found', 'wrong-step']);
    return [
      pair.name,
      run,
      share(broken, 'found', 'wrong-step'),
      count(broken, 'missed', 'misreported'),
      count(broken, 'unknown', 'error'),
      pair.expected.steps === undefined ? '-' : share(found, 'found'),
      share(twin, 'accused'),
      count(twin, 'unknown', 'error', 'misreported'),
      `${meanSeconds(broken)} / ${meanSeconds(twin)}`,
      ofRun[0]!.dspDigest.slice(0, 6),
    ];
  });
}

const having = (results: readonly Result[], outcomes: readonly Outcome[]): Result[] =>
  results.filter(({ outcome }) => outcomes.includes(outcome));

const count = (results: readonly Result[], ...outcomes: Outcome[]): string =>
  results.length === 0 ? '-' : String(having(results, outcomes).length);

const share = (results: readonly Result[], ...outcomes: Outcome[]): string =>
  results.length === 0 ? '-' : `${count(results, ...outcomes)} of ${results.length}`;

function meanSeconds(results: readonly Result[]): string {
  const total = results.reduce((sum, { seconds }) => sum + seconds, 0);
  return results.length === 0 ? '-' : (total / results.length).toFixed(0);
}
