/** What a verdict says about an exploration besides its findings. */
import type { Entry } from '../core/history/entry.ts';
import type { ExploreMarks } from '../core/model/explore.ts';
import type { Exploration } from '../store/verdict-file.ts';
import { explorationSchema } from '../store/verdict-schema.ts';

/** Without coverage if it did not reach its end. */
export function explorationOf(marks: readonly Entry[]): Exploration {
  const valuesOf = <Name extends keyof ExploreMarks>(name: Name): ExploreMarks[Name][] =>
    marks.filter(({ f }) => f === name).map(({ value }) => value as ExploreMarks[Name]);
  const empty = { coverage: [], seconds: 0, restless: [], unknown: [] };
  const { coverage, seconds, restless } = valuesOf('explore-ended')[0] ?? empty;
  const unknown = [...new Set(valuesOf('explore-doubt').flatMap((doubt) => doubt?.subject ?? []))];
  return explorationSchema.safeParse({ coverage, seconds, restless, unknown }).data ?? empty;
}
