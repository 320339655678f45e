/**
 * A row sums up one pair's runs of one form. `rows.jsonl` keeps the latest rows, so that a
 * measurement of a few pairs needs no results of the others.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Pair } from './pair.ts';
import type { Result } from './results.ts';
import type { Outcome } from './score.ts';

export interface BoardRow {
  readonly pair: string;
  /** The form, and the number of busy loops if there were any. */
  readonly run: string;
  readonly broken: BrokenRuns | undefined;
  readonly twin: TwinRuns | undefined;
}

interface SideRuns {
  readonly runs: number;
  readonly unknown: number;
  /** The mean duration. If any runs found the bug, only they count. */
  readonly seconds: number;
  /** The first digits of the digest of dsp's sources. */
  readonly dsp: string;
}

export interface BrokenRuns extends SideRuns {
  readonly found: number;
  /** Undefined if the pair expects no step, or nothing was found. */
  readonly rightStep: number | undefined;
}

export interface TwinRuns extends SideRuns {
  readonly accused: number;
}

const rowsFile = join(import.meta.dirname, 'rows.jsonl');

export const readRows = (path: string = rowsFile): BoardRow[] =>
  readFileSync(path, 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as BoardRow);

export const saveRows = (rows: readonly BoardRow[], path: string = rowsFile): void =>
  writeFileSync(path, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));

/** Results replace only their own side of their own row. Rows of removed pairs are dropped. */
export function boardRows(
  pairs: readonly Pair[],
  results: readonly Result[],
  oldRows: readonly BoardRow[] = [],
): BoardRow[] {
  return pairs.flatMap((pair) => {
    const ofPair = oldRows.filter((row) => row.pair === pair.name);
    const rows = new Map(ofPair.map((row) => [row.run, row]));
    const measured = results.filter((result) => result.pair === pair.name);
    for (const [run, ofRun] of Map.groupBy(measured, (result) => runOf(pair, result))) {
      const { broken, twin } = Object.groupBy(ofRun, ({ side }) => side);
      rows.set(run, {
        pair: pair.name,
        run,
        broken: broken === undefined ? rows.get(run)?.broken : brokenRuns(pair, broken),
        twin: twin === undefined ? rows.get(run)?.twin : twinRuns(twin),
      });
    }
    return [...rows.values()].toSorted((left, right) => left.run.localeCompare(right.run));
  });
}

/** A pair without a deciding step runs its whole command under `--deciding` too. */
function runOf({ deciding, twinDeciding }: Pair, { form, busyLoops }: Result): string {
  const name = form === 'deciding' && !deciding && !twinDeciding ? 'whole' : form;
  return busyLoops > 0 ? `${name}, ${busyLoops} busy` : name;
}

function brokenRuns({ expected }: Pair, results: readonly Result[]): BrokenRuns {
  const found = having(results, 'found', 'wrong-step');
  const hasSteps = expected.steps !== undefined && found.length > 0;
  return {
    runs: results.length,
    found: found.length,
    rightStep: hasSteps ? having(found, 'found').length : undefined,
    unknown: having(results, 'unknown', 'error').length,
    seconds: meanSeconds(found.length > 0 ? found : results),
    dsp: results[0]!.dspDigest.slice(0, 6),
  };
}

const twinRuns = (results: readonly Result[]): TwinRuns => ({
  runs: results.length,
  accused: having(results, 'accused').length,
  unknown: having(results, 'unknown', 'error', 'misreported').length,
  seconds: meanSeconds(results),
  dsp: results[0]!.dspDigest.slice(0, 6),
});

const having = (results: readonly Result[], ...outcomes: Outcome[]): Result[] =>
  results.filter(({ outcome }) => outcomes.includes(outcome));

const meanSeconds = (results: readonly Result[]): number =>
  Math.round(results.reduce((sum, { seconds }) => sum + seconds, 0) / results.length);
