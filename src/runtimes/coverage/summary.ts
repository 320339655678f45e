/**
 * Summarises the code coverage of a campaign (a series of runs): the totals, the code that no run
 * entered, and the growth. A point is a statement, function, branch or `catch` that is counted.
 */
import { shortened } from '../../core/text/visible-text.ts';
import { readSource } from './read-source.ts';
import { type CoveragePoint, pointsOf } from './points.ts';
import { hashOf } from './run-coverage.ts';
import { countBelow, lineStartsOf, positionAt } from './positions.ts';
import type { CoverageTotals, FileTotals } from './totals.ts';

export interface CoverageSummary {
  /** The runs that were counted. */
  readonly runs: number;
  readonly files: number;
  readonly statements: Share;
  readonly branches: Share;
  readonly functions: Share;
  readonly handlers: Share;
  /** Error handlers first. Code inside other code that was not entered is left out. */
  readonly notEntered: readonly NotEntered[];
  /** The statements and branches entered after `runs` runs. Ends at the last run that added any. */
  readonly growth: readonly { readonly runs: number; readonly entered: number }[];
}

export interface Share {
  readonly entered: number;
  readonly of: number;
}

export interface NotEntered {
  readonly kind: 'error handler' | 'branch' | 'function';
  /** `server.js:12` */
  readonly place: string;
  readonly code: string;
}

export interface ParsedFile extends FileTotals {
  readonly source: string;
  readonly points: readonly CoveragePoint[];
  readonly lineStarts: readonly number[];
}

/** Parses the files, skipping any whose source was neither received nor found on disk. */
export const parsedFiles = ({ files }: CoverageTotals): ParsedFile[] =>
  files.flatMap((file) => parsedFile(file) ?? []);

function parsedFile(file: FileTotals): ParsedFile | undefined {
  const source = file.source ?? readSource(file.path);
  if (source === undefined || hashOf(source) !== file.hash) return undefined;
  const points = pointsOf(file.path, source);
  if (points.length === 0 || points.length !== file.counts.length) return undefined;
  return { ...file, source, points, lineStarts: lineStartsOf(source) };
}

export function coverageSummary(files: readonly ParsedFile[], runs: number): CoverageSummary {
  const shareOf = (isCounted: (point: CoveragePoint) => boolean): Share => {
    const counts = files.flatMap((file) =>
      file.counts.filter((_, index) => isCounted(file.points[index]!)),
    );
    return { entered: counts.filter((count) => count > 0).length, of: counts.length };
  };
  const order = ['error handler', 'branch', 'function'];
  return {
    runs,
    files: files.length,
    statements: shareOf(({ kind }) => kind === 'statement'),
    branches: shareOf(({ kind }) => kind === 'branch'),
    functions: shareOf(({ kind }) => kind === 'function'),
    handlers: shareOf(({ isHandler }) => isHandler === true),
    notEntered: files
      .flatMap(notEnteredIn)
      .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind)),
    growth: growthOf(files),
  };
}

/** Lists the error handlers, branches and functions of a file that no run entered. */
const notEnteredIn = ({ path, source, points, counts, lineStarts }: ParsedFile): NotEntered[] =>
  points.flatMap(({ kind, isHandler, parent, instead, start }, index): NotEntered[] => {
    const isInUnenteredCode = counts[parent] === 0 && isHandler !== true;
    if (counts[index]! > 0 || kind === 'statement' || isInUnenteredCode) return [];
    // For a missing `else`, `instead` is the index of the `then` branch. If neither ran, the `if`
    // was never reached, and listing the `then` branch is enough.
    if (instead !== undefined && counts[instead] === 0) return [];
    const { line } = positionAt(lineStarts, start);
    const text = source.slice(lineStarts[line - 1], lineStarts[line]).trim();
    const code = shortened(instead === undefined ? text : `the else of: ${text}`, 100);
    const label = isHandler ? 'error handler' : kind === 'function' ? kind : 'branch';
    return [{ kind: label, place: `${path}:${line}`, code }];
  });

/** Samples the coverage after 1, 3, 10, 30 … runs, in the order of the campaign's matrix. */
function growthOf(files: readonly ParsedFile[]): CoverageSummary['growth'] {
  const isCounted = ({ kind }: CoveragePoint): boolean => kind === 'statement' || kind === 'branch';
  // For each entered point, the index of the first run that entered it.
  const firstRunIndexes = files
    .flatMap(({ firstRuns, points }) =>
      firstRuns.filter((run, index) => run >= 0 && isCounted(points[index]!)),
    )
    .toSorted((a, b) => a - b);
  if (firstRunIndexes.length === 0) return [];
  const runsUntilLastGain = firstRunIndexes.at(-1)! + 1;
  const steps = Array.from({ length: 16 }, (_, n) => 10 ** (n >> 1) * (n % 2 === 0 ? 1 : 3));
  return [
    ...steps.filter((runs) => runs > firstRunIndexes[0]! && runs < runsUntilLastGain),
    runsUntilLastGain,
  ].map((runs) => ({
    runs,
    entered: countBelow(firstRunIndexes, runs),
  }));
}
