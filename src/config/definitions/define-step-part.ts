/** The functions that define parts of composed steps, apart from their schemas. */
import type {
  Ending,
  EndingDefinition,
  Fault,
  FaultDefinition,
  Situation,
  SituationDefinition,
} from '../../core/seams/step-parts.ts';

/** A state of a node that calm load does not reach. List it in `stepParts`. */
export const defineSituation = (definition: SituationDefinition): Situation => ({
  ...definition,
  kind: 'situation',
});

/** What hits a node in each situation. List it in `stepParts`. */
export const defineFault = (definition: FaultDefinition): Fault => ({
  ...definition,
  kind: 'fault',
});

/** A way to heal that denies a node the repair by its peers. List it in `stepParts`. */
export const defineEnding = (definition: EndingDefinition): Ending => ({
  ...definition,
  kind: 'ending',
});
