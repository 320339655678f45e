/**
 * Converts V8's range counts for one script into counts for the coverage points (`points.ts`) of
 * its source files. Parsing and source maps are processed once per script, so each run costs only
 * one pass over its ranges.
 */
import { type Origin, originsOf, type Script, scriptOffset } from './origins.ts';
import { type CoveragePoint, pointsOf } from './points.ts';
import { countBelow, lineStartsOf, positionAt } from './positions.ts';

/** V8's format: the first range is the whole function, and later ranges nest in earlier ones. */
export interface FunctionCounts {
  readonly ranges: readonly Readonly<Record<'startOffset' | 'endOffset' | 'count', number>>[];
}

export interface SourceCounts extends Pick<Origin, 'path' | 'source'> {
  readonly counts: number[];
}

export type ScriptCounter = (functions: readonly FunctionCounts[]) => SourceCounts[];

export function scriptCounter(script: Script, isWanted: (path: string) => boolean): ScriptCounter {
  const files = originsOf(script, isWanted).map((origin) => {
    const points = pointsOf(origin.path, origin.source);
    return { origin, points, offsets: offsetsOf(points, origin, script) };
  });
  // The points of all files, sorted by offset in the script, so that a binary search (`countBelow`)
  // finds those in a range. `file` and `point` are indexes, and `depth` is the number of functions
  // around the point.
  const sortedPoints = files
    .flatMap(({ points, offsets }, file) =>
      points.map(({ depth }, point) => ({ file, point, depth, offset: offsets[point]! })),
    )
    .filter(({ offset }) => offset >= 0)
    .toSorted((a, b) => a.offset - b.offset);
  const offsets = Float64Array.from(sortedPoints, ({ offset }) => offset);
  return (functions) => {
    const counts = files.map(({ points }) => points.map(() => 0));
    // Each range assigns its count to the points in it. Outer functions and ranges come first, so
    // the innermost range decides.
    for (const { ranges } of functions.toSorted(outerFirst)) {
      const whole = ranges[0]!;
      // A point at the function's very first offset belongs to the enclosing code.
      const from = whole.startOffset === 0 ? 0 : countBelow(offsets, whole.startOffset + 1);
      const inside = sortedPoints.slice(from, countBelow(offsets, whole.endOffset));
      const ownDepth = inside.reduce((least, { depth }) => Math.min(least, depth), Infinity);
      for (const { startOffset, endOffset, count } of ranges) {
        const end = countBelow(offsets, endOffset);
        for (let index = Math.max(from, countBelow(offsets, startOffset)); index < end; index++) {
          const { file, point, depth } = sortedPoints[index]!;
          // A deeper point is in an inner function, whose own ranges set it later. It gets 0 here,
          // because V8 may leave out an inner function that was not called.
          counts[file]![point] = depth === ownDepth ? count : 0;
        }
      }
    }
    return files.map(({ origin: { path, source }, points }, file) => ({
      path,
      source,
      counts: withMissingElse(points, counts[file]!),
    }));
  };
}

const outerFirst = ({ ranges: [a] }: FunctionCounts, { ranges: [b] }: FunctionCounts): number =>
  a!.startOffset - b!.startOffset || b!.endOffset - a!.endOffset;

/** A missing `else` ran as often as its `if` statement, minus the runs of the `then` branch. */
const withMissingElse = (points: readonly CoveragePoint[], counts: readonly number[]): number[] =>
  points.map(({ instead }, index) =>
    Math.max(0, counts[index]! - (instead === undefined ? 0 : counts[instead]!)),
  );

/** Returns each point's offset in the script, or -1 for code that a bundler removed as unused. */
function offsetsOf(
  points: readonly CoveragePoint[],
  { source, pairs }: Origin,
  script: Script,
): number[] {
  if (pairs === undefined) {
    const lineStarts = lineStartsOf(source);
    return points
      .map(({ at }) => positionAt(lineStarts, at))
      .map(({ line, column }) => scriptOffset(script, line, column));
  }
  const inSource = Float64Array.from(pairs, ([offset]) => offset);
  // With a source map, a point takes the first mapping that lies in its code.
  const offsets = points.map(({ at, end }) => {
    const [original = Infinity, generated = -1] = pairs[countBelow(inSource, at)] ?? [];
    return original < end ? generated : -1;
  });
  // A statement without a mapping, such as an inlined constant, takes the offset of its enclosing
  // point. At the top level it takes that of the first mapped statement there.
  const firstOffsetByParent = new Map<number, number>();
  for (const [index, { kind, parent }] of points.entries())
    if (kind === 'statement' && offsets[index]! >= 0 && !firstOffsetByParent.has(parent))
      firstOffsetByParent.set(parent, offsets[index]!);
  return points.map(({ kind, parent }, index) =>
    offsets[index]! < 0 && kind === 'statement'
      ? (offsets[parent] ?? firstOffsetByParent.get(parent) ?? -1)
      : offsets[index]!,
  );
}
