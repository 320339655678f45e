/**
 * The totals of the board's rows. Deciding steps are counted apart from whole commands, because a
 * user would not know to select them.
 */
import type { Form, Pair } from './pair.ts';
import type { BoardRow, BrokenRuns, TwinRuns } from './rows.ts';

export interface Totals {
  readonly bugs: number;
  readonly found: number;
  readonly twins: number;
  readonly accused: number;
  /** Broken programs and twins with a run that was `unknown` or ended with an error. */
  readonly unknown: number;
  /** Broken programs and twins that have only one run. */
  readonly runOnce: number;
}

/** Only the rows of `pairs` count, and `deciding` has only the programs without a whole run. */
export function totalsOf(pairs: readonly Pair[], rows: readonly BoardRow[]): Record<Form, Totals> {
  const names = new Set(pairs.map(({ name }) => name));
  const rowsOf = (form: Form): BoardRow[] =>
    rows.filter(({ pair, run }) => run === form && names.has(pair));
  const whole = rowsOf('whole');
  const decidingOnly = rowsOf('deciding').map((row) => withoutSidesOf(whole, row));
  return {
    whole: sum(pairs, whole),
    deciding: sum(pairs, decidingOnly),
    first: sum(pairs, rowsOf('first')),
  };
}

/** A bug must be found in every run, so that further seeds cannot improve the score. */
function sum(pairs: readonly Pair[], rows: readonly BoardRow[]): Totals {
  const knownMisses = new Set(pairs.filter(({ knownMiss }) => knownMiss).map(({ name }) => name));
  const bugs: BrokenRuns[] = rows.flatMap(({ broken }) => broken ?? []);
  const twins: TwinRuns[] = rows.flatMap(({ twin }) => twin ?? []);
  const programs = [...bugs, ...twins];
  const found = rows.filter(
    ({ pair, broken }) => broken && broken.found === broken.runs && !knownMisses.has(pair),
  );
  return {
    bugs: bugs.length,
    found: found.length,
    twins: twins.length,
    accused: twins.filter(({ accused }) => accused > 0).length,
    unknown: programs.filter(({ unknown }) => unknown > 0).length,
    runOnce: programs.filter(({ runs }) => runs === 1).length,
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
