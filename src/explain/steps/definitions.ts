/** What the planner's catalogues say about a kind of step. */
import { serviceCatalogue } from '../../services/sweep/catalogue.ts';
import { clusterCatalogue } from '../../sweep/cluster/catalogue.ts';
import { nemesesIn } from '../../sweep/planner/nemeses.ts';
import { type Fact, optionalFact } from '../explanation.ts';

/** Several definitions may share a name, such as `kill` for one node and for all. */
export function definitionFacts(kind: string, isOfService: boolean): Fact[] {
  const { definitions } = isOfService ? serviceCatalogue : clusterCatalogue;
  const named = definitions.filter(({ name }) => name === kind);
  return [
    ...optionalFact('family', [...new Set(named.map(({ family }) => family))].join(', or ')),
    ...optionalFact('may inject', nemesesIn(named).join(', ')),
  ];
}
