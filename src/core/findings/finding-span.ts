/** Finds the part of a sweep's history in which a finding showed. */
import { fields } from '../data/fields.ts';
import { spanAt, type StepSpan } from '../history/sweep-spans.ts';
import { firstWitnessOf } from './revealing-entry.ts';
import type { Finding } from './verdict.ts';

/**
 * Undefined if the finding has no step. A step that ran in rounds has a span for each, and the
 * evidence chooses among them. Without any it is the last, since a violation ends the rounds.
 */
export function spanOfFinding(finding: Finding, spans: readonly StepSpan[]): StepSpan | undefined {
  const ofStep = spans.filter(({ id }) => id === finding.step);
  if (ofStep.length < 2) return ofStep[0];
  const { markIndex, toNs } = fields(finding.details);
  const index =
    typeof markIndex === 'number' ? (finding.firstWitness ?? markIndex) : firstWitnessOf(finding);
  const witnessed =
    index === undefined
      ? ofStep.find((span) => span.fromNs <= Number(toNs) && Number(toNs) < span.toNs)
      : spanAt(ofStep, index);
  return witnessed ?? ofStep.at(-1);
}
