/** The checker `rule`, which judges one of the rules in a user's configuration. */
import { usageError } from '../../src/core/errors.ts';
import { ruleInvariant } from '../../src/core/event-rules/rule-invariant.ts';
import { plannedRuleSchema } from '../../src/core/event-rules/schema.ts';
import {
  claimOfRule,
  type PlannedRule,
  ruleChecker,
  userRules,
} from '../../src/core/model/event-rules.ts';
import type { CheckerSpec } from '../../src/core/seams/checker.ts';
import type { Invariant } from '../../src/core/seams/invariant.ts';
import { resultOfInvariant } from '../invariants.ts';
import type { NamedChecker } from '../spec.ts';
import { judgeTraces } from '../trace-pass.ts';
import { judgedByGroup } from './by-group.ts';
import { discontinuitiesIn, type Discontinuity } from './discontinuities.ts';
import { unmatchedNotes } from './unmatched-events.ts';

export const ruleDescription = "a rule of the configuration held for the nodes' events";

export function ruleIn(options: CheckerSpec['options']): PlannedRule {
  const { data } = plannedRuleSchema.safeParse(options?.['rule']);
  if (data !== undefined) return data;
  throw usageError(
    `the checker ${ruleChecker} judges only the rules that a run has recorded`,
    'declare them in `rules` of the system',
  );
}

export function userRuleInvariant(
  rule: PlannedRule,
  discontinuities: readonly Discontinuity[],
): Invariant {
  const listedRoles = rule.group === undefined ? [] : [rule.group];
  const scope = { roles: [rule.group ?? ''], listedRoles, discontinuities };
  return judgedByGroup(ruleInvariant(rule, { acrossRoles: true }), scope);
}

export function ruleFrom(options: NonNullable<CheckerSpec['options']>): NamedChecker {
  const rule = ruleIn(options);
  const { name } = rule;
  return {
    name,
    description: claimOfRule(rule),
    spec: { checker: ruleChecker, options },
    check({ trace, history }) {
      const invariant = userRuleInvariant(rule, discontinuitiesIn(history));
      const outcome = judgeTraces([invariant], { trace, healedNs: () => undefined }).get(name)!;
      const { notApplicable, ...result } = resultOfInvariant(name, outcome, userRules);
      if (!notApplicable) return result;
      const findings = [...result.findings, ...unmatchedNotes(rule, trace)];
      return { ...result, findings, ...(!rule.isRequired && { notApplicable }) };
    },
  };
}
