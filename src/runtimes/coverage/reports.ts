/** Writes `lcov.info` and `index.html` with Istanbul's reporters. */
import { resolve } from 'node:path';
import libCoverage, { type FileCoverageData } from 'istanbul-lib-coverage';
import libReport from 'istanbul-lib-report';
import reports from 'istanbul-reports';
import type { CoveragePoint } from './points.ts';
import type { ParsedFile } from './summary.ts';
import { positionAt } from './positions.ts';

export function writeCoverageReports(files: readonly ParsedFile[], folder: string): void {
  const coverageMap = libCoverage.createCoverageMap();
  const sources = new Map(files.map(({ path, source }) => [safePath(path), source]));
  for (const file of files) coverageMap.addFileCoverage(inIstanbulFormat(file));
  const sourceFinder = (path: string): string => sources.get(path)!;
  const context = libReport.createContext({ dir: folder, coverageMap, sourceFinder });
  for (const name of ['lcovonly', 'html'] as const) reports.create(name).execute(context);
}

/** Sanitises a path, which may come from another machine and is used in file names and links. */
const safePath = (path: string): string => resolve(path.replaceAll(/[<>"'&\p{Cc}]/gu, '_'));

/**
 * Converts a file's points (the statements, functions and branches that are counted) to Istanbul's
 * format, in which `s`, `f` and `b` hold the counts for the three maps.
 */
function inIstanbulFormat({ path, points, counts, lineStarts }: ParsedFile): FileCoverageData {
  const rangeOf = ({ start, end }: Pick<CoveragePoint, 'start' | 'end'>) => ({
    start: positionAt(lineStarts, start),
    end: positionAt(lineStarts, end),
  });
  const counted = points.map((point, index) => ({ point, count: counts[index]! }));
  const ofKind = (kind: CoveragePoint['kind']) =>
    counted.filter(({ point }) => point.kind === kind);
  const statements = ofKind('statement');
  const functions = ofKind('function');
  // The branches, grouped by the `if`, `switch` or expression that they belong to.
  const choices = [...Map.groupBy(ofKind('branch'), ({ point }) => point.choice).values()];
  const byIndex = <T, U>(
    items: readonly T[],
    convert: (item: T, index: number) => U,
  ): Record<string, U> =>
    Object.fromEntries(items.map((item, index) => [index, convert(item, index)]));
  return {
    path: safePath(path),
    statementMap: byIndex(statements, ({ point }) => rangeOf(point)),
    s: byIndex(statements, ({ count }) => count),
    fnMap: byIndex(functions, ({ point }, index) => ({
      // lcov tells functions apart by their names.
      name: `${point.name}_${index}`,
      decl: rangeOf({ start: point.start, end: point.start + 1 }),
      loc: rangeOf(point),
      line: rangeOf(point).start.line,
    })),
    f: byIndex(functions, ({ count }) => count),
    branchMap: byIndex(choices, (arms) => {
      const loc = rangeOf({ start: arms[0]!.point.choice!, end: arms.at(-1)!.point.end });
      // `instead` marks a missing `else`, which has no range of its own.
      const type = arms.some(({ point }) => point.instead !== undefined) ? 'if' : 'cond-expr';
      const locations = arms.map(({ point }) => (type === 'if' ? loc : rangeOf(point)));
      return { type, loc, line: loc.start.line, locations };
    }),
    b: byIndex(choices, (arms) => arms.map(({ count }) => count)),
  };
}
