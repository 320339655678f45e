/** The order in which sweeps take the families of their steps. */
import { serviceCatalogue } from '../../src/services/sweep/catalogue.ts';
import { clusterCatalogue } from '../../src/sweep/cluster/catalogue.ts';
import type { Catalogue } from '../../src/sweep/step.ts';
import type { Row } from './cells.ts';

const familiesIn = ({ definitions }: Catalogue): string =>
  [...new Set(definitions.map(({ family }) => family))].join(', ');

export const stepFamiliesTable = (): readonly Row[] => [
  ['sweep of', 'families, in their order'],
  ['a cluster', familiesIn(clusterCatalogue)],
  ['a [service](../guides/sweep.md#steps)', familiesIn(serviceCatalogue)],
];
