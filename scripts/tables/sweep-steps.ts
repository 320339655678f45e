/** The families of a sweep's steps, and what those may inject. */
import type { Catalogue } from '../../src/sweep/step.ts';
import { nemesesIn } from '../../src/sweep/planner/nemeses.ts';
import { codes, type Row } from './cells.ts';

export function stepFamiliesTable({ definitions }: Catalogue): readonly Row[] {
  const families = Map.groupBy(definitions, ({ family }) => family);
  return [
    ['family', 'steps', 'faults that they may inject'],
    ...Array.from(families, ([family, same]) => [
      family,
      codes([...new Set(same.map(({ name }) => name))]),
      codes(nemesesIn(same)) || 'your own',
    ]),
  ];
}
