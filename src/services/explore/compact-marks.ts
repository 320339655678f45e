/** Keeps the history small: marks get digests of large changes, as the oracle has compared them. */
import { digestReferences, digestTrial } from '../../../checkers/explore/digests.ts';
import type { ExploreMarks, References } from '../../core/model/explore.ts';
import type { MarkMapper } from './redaction.ts';

/** The returned function must get all marks of one exploration, in their order. */
export function markCompactor(): MarkMapper {
  let references: References | undefined;
  const marks: { [Name in keyof ExploreMarks]?: (mark: ExploreMarks[Name]) => ExploreMarks[Name] } =
    {
      'explore-subject': (mark) => {
        ({ references } = mark);
        return { ...mark, references: digestReferences(references) };
      },
      'explore-trial': (mark) => digestTrial(references!, mark),
    };
  return (name, value) => marks[name]?.(value) ?? value;
}
