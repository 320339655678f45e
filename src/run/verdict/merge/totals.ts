/** Adds up the counts, times and goals of a sweep's clusters. */
import { assertionKey } from '../../../core/model/assertions.ts';
import type { VerdictFile } from '../../../store/verdict-file.ts';

type Totals = Pick<VerdictFile, 'counts' | 'durationSeconds' | 'sweepPoints' | 'goals'>;

export function mergeTotals(verdicts: readonly VerdictFile[]): Totals {
  const points = verdicts.flatMap(({ sweepPoints }) => sweepPoints ?? []);
  const reported = verdicts.flatMap(({ goals = [] }) => goals);
  const goals = Array.from(
    Map.groupBy(reported, assertionKey).values(),
    (same) => same.find(({ isMet }) => isMet) ?? same[0]!,
  );
  return {
    counts: sumOf(verdicts.map(({ counts }) => counts)),
    durationSeconds: sumOf(verdicts.map(({ durationSeconds }) => durationSeconds)),
    ...(points[0] && {
      sweepPoints: {
        depth: points[0].depth,
        points: sumOf(points.map((each) => each.points)),
        states: sumOf(points.map((each) => each.states)),
      },
    }),
    ...(goals.length > 0 && { goals }),
  };
}

function sumOf<Numbers extends object>(all: readonly Numbers[]): Numbers {
  const sums = new Map<string, number>();
  for (const [name, value] of all.flatMap((each) => Object.entries(each)))
    sums.set(name, (sums.get(name) ?? 0) + Number(value));
  return Object.fromEntries(sums) as Numbers;
}
