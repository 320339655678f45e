/**
 * A whole sweep cannot pass without the rules and patterns that the user has declared. Otherwise a
 * reworded log line would turn a check off, and leave the gate green.
 */
import { fields } from '../../core/data/fields.ts';
import { type CheckResult, isVacuous } from '../../core/findings/verdict.ts';
import type { Plan } from '../../core/model/plan.ts';
import { type Gap, isPartOfSweep } from './sweep-required.ts';

/** `checks` are those of all clusters and shards, since any of them may have judged it. */
export function whyClaimUnjudged(plan: Plan, checks: readonly CheckResult[]): Gap | undefined {
  if (plan.mustJudge === undefined || isPartOfSweep(plan)) return undefined;
  const { rules, patterns } = plan.mustJudge;
  const [rule, ...others] = checks.filter(
    (each) => rules.includes(each.checker) && isVacuous(each),
  );
  if (rule !== undefined) return gapOfRule(rule, others);
  const pattern = checks
    .flatMap(({ declared = [] }) => declared)
    .find((each) => patterns.includes(each.pattern) && each.unjudged !== undefined);
  if (pattern === undefined) return undefined;
  return [
    'vacuous',
    `no data for the pattern ${pattern.pattern}: ${pattern.unjudged}`,
    'supply what it needs, or remove the pattern',
  ];
}

function gapOfRule(rule: CheckResult, others: readonly CheckResult[]): Gap {
  const names = [rule, ...others].map(({ checker }) => checker).join(', nor ');
  const subject = others.length === 0 ? 'it' : rule.checker;
  const description = `no data for the rule ${names}: ${subject} ${rule.summary}`;
  const nearest = rule.findings.map(({ details }) => fields(details)['nearest']).find(Boolean);
  if (typeof nearest === 'string')
    return [
      'vacuous',
      description,
      `fix the matcher in \`events\`; the nearest line is ${nearest}`,
    ];
  const remedy = 'check its events with dsp try, and that its steps ran; or remove the rule';
  return ['vacuous', description, remedy];
}
