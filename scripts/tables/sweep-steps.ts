/** The parts of composed steps, and the order in which sweeps take the families of their steps. */
import { describedParts } from '../../src/explain/steps/composed.ts';
import { serviceCatalogue } from '../../src/services/sweep/catalogue.ts';
import { clusterCatalogue } from '../../src/sweep/cluster/catalogue.ts';
import type { Catalogue } from '../../src/sweep/step.ts';
import { code, type Row } from './cells.ts';

const familiesIn = ({ definitions }: Catalogue): string =>
  [...new Set(definitions.map(({ family }) => family))].join(', ');

export const stepPartsTable = (kind?: string): readonly Row[] => [
  [kind ?? 'part', 'what happens'],
  ...describedParts
    .filter((part) => part.kind === kind)
    .map(({ name, description }) => [code(name), description]),
];

export const stepFamiliesTable = (): readonly Row[] => [
  ['sweep of', 'families, in their order'],
  ['a cluster', familiesIn(clusterCatalogue)],
  ['a [service](../guides/sweep.md#steps)', familiesIn(serviceCatalogue)],
];
