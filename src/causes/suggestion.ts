/** The scenario that a finding's evidence suggests. No run has shown that it fails. */
import type { Finding } from '../core/findings/verdict.ts';
import type { Entry } from '../core/history/entry.ts';
import { isInFirstStart, parseStepId } from '../core/model/step-id.ts';
import { describeCause } from './cause.ts';
import { scenarioNameOf, scenarioSource } from './script.ts';
import { inHistoryOrder, suspectsOf } from './suspects.ts';
import { translateCauses } from './translate.ts';

export interface Suggestion {
  /** The text of a `scenario.ts`. */
  readonly source: string;
  /** Its steps in words; none if no fault came before the finding. */
  readonly steps: readonly string[];
}

const rounds = 5;

/** For a cluster. Undefined for a finding in a first start, which no scenario can repeat. */
export function suggestScenario(finding: Finding, marks: readonly Entry[]): Suggestion | undefined {
  if (isInFirstStart(parseStepId(finding.step ?? ''))) return undefined;
  const { own, blamed } = suspectsOf(finding, marks);
  const causes = inHistoryOrder(blamed, own);
  const statements = translateCauses(causes, { marks });
  return {
    source: scenarioSource({ name: scenarioNameOf(finding.type), repeat: rounds, statements }),
    steps: causes.map(describeCause),
  };
}
