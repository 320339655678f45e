/**
 * The totals of the board's rows, for the README and the manual. Only whole commands are in the
 * table, because a user would not know to select the deciding step.
 */
import { type Form, isSweepPair, type Pair } from './pair.ts';
import type { Result } from './results.ts';
import type { BoardRow, BrokenRuns, TwinRuns } from './rows.ts';

interface Totals {
  readonly bugs: readonly BrokenRuns[];
  readonly found: readonly BrokenRuns[];
  readonly twins: readonly TwinRuns[];
}

const summaryInPage = /(?<=<!-- scoreboard-summary -->)[^]*?(?=<!-- \/scoreboard-summary -->)/;

export function withSummary(page: string, summary: string): string {
  if (!summaryInPage.test(page)) throw new Error('a page lacks the markers of scoreboard-summary');
  return page.replace(summaryInPage, () => `\n\n${summary}\n\n`);
}

export function summaryOf(pairs: readonly Pair[], rows: readonly BoardRow[]): string {
  const rowsOf = (form: Form): BoardRow[] => rows.filter(({ run }) => run === form);
  const whole = rowsOf('whole');
  const sweeps = pairs.filter(isSweepPair);
  const lines = [
    '| command | pairs measured | bugs found in every run | median seconds to the finding | twins accused | unknown |',
    '|---|---|---|---|---|---|',
    tableLine('whole, as a user runs it', pairs, whole),
    tableLine('sweeps with `--depth first`', sweeps, rowsOf('first')),
  ];
  const apart = rowsOf('deciding').map((row) => withoutSidesOf(whole, row));
  const { bugs, found, twins } = totalsOf(pairs, apart);
  if (bugs.length + twins.length > 0)
    lines.push(
      '',
      'The table leaves out programs for which only the step that is known to show the bug was run.',
      `That step found ${found.length} of ${bugs.length} bugs in every run, and accused ${accusedCount(twins)} of ${twins.length} twins.`,
    );
  return lines.join('\n');
}

/** The conditions of the measurement, as the results have recorded them. */
export function methodOf(results: readonly Result[]): string {
  const valuesOf = (field: (result: Result) => string | number): string =>
    [...new Set(results.map(field))].join(' or ');
  const sources = valuesOf(({ dspDigest }) => `\`${dspDigest.slice(0, 6)}\``);
  const load = `${valuesOf(({ jobs }) => jobs)} at a time on ${valuesOf(({ cores }) => cores)} cores`;
  // A shared twin has a result for each of its pairs.
  const runs = new Set(results.map(({ run }) => run));
  return `The latest ${runs.size} runs were made ${load}.\nThe digest of their sources begins with ${sources}.`;
}

function tableLine(label: string, pairs: readonly Pair[], rows: readonly BoardRow[]): string {
  const { bugs, found, twins } = totalsOf(pairs, rows);
  const programs = [...bugs, ...twins];
  const unknown = programs.filter((program) => program.unknown > 0);
  const cells = [
    label,
    `${rows.length} of ${pairs.length}`,
    bugs.length === 0 ? '-' : `${found.length} of ${bugs.length}`,
    found.length === 0 ? '-' : medianSeconds(found),
    twins.length === 0 ? '-' : `${accusedCount(twins)} of ${twins.length}`,
    programs.length === 0 ? '-' : `${unknown.length} of ${programs.length} programs`,
  ];
  return `| ${cells.join(' | ')} |`;
}

/** A bug must be found in every run, so that further seeds cannot improve the score. */
function totalsOf(pairs: readonly Pair[], rows: readonly BoardRow[]): Totals {
  const knownMisses = new Set(pairs.filter(({ knownMiss }) => knownMiss).map(({ name }) => name));
  return {
    bugs: rows.flatMap(({ broken }) => broken ?? []),
    found: rows
      .filter(({ pair }) => !knownMisses.has(pair))
      .flatMap(({ broken }) => broken ?? [])
      .filter(({ found, runs }) => found === runs),
    twins: rows.flatMap(({ twin }) => twin ?? []),
  };
}

function withoutSidesOf(counted: readonly BoardRow[], row: BoardRow): BoardRow {
  const other = counted.find(({ pair }) => pair === row.pair);
  return {
    ...row,
    broken: other?.broken === undefined ? row.broken : undefined,
    twin: other?.twin === undefined ? row.twin : undefined,
  };
}

const accusedCount = (twins: readonly TwinRuns[]): number =>
  twins.filter(({ accused }) => accused > 0).length;

function medianSeconds(bugs: readonly BrokenRuns[]): number {
  const sorted = bugs.map(({ seconds }) => seconds).toSorted((left, right) => left - right);
  const middle = (sorted.length - 1) / 2;
  return Math.round((sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2);
}
