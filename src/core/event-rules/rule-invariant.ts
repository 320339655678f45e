/** Turns a rule into an invariant of a user's system. Users' rules and patterns' share this. */
import { claimOfRule, eventsOfRule, type PlannedRule } from '../model/event-rules.ts';
import type { TraceEventName } from '../model/trace.ts';
import type { Needs, ObservedGroup, ObservedInvariant } from '../seams/observed-invariant.ts';
import { EitherNotation } from './either-notation.ts';
import { EveryGets } from './every-gets.ts';
import { NeverChanges } from './never-changes.ts';
import { NeverDecreases } from './never-decreases.ts';
import { OneAtATime } from './one-at-a-time.ts';
import type { RuleJudge } from './rule-judge.ts';

type Wording = Partial<Pick<ObservedInvariant, 'description'> & Pick<Needs, 'situation'>>;

export function ruleInvariant(
  rule: PlannedRule,
  options: Wording & Pick<Needs, 'acrossRoles'> = {},
): ObservedInvariant {
  const { description = claimOfRule(rule), ...needs } = options;
  return {
    name: rule.name,
    description,
    rule,
    needs: {
      fields: Object.fromEntries(eventsOfRule(rule).map((name) => [name, []])),
      // The names of a user's events are not among those of the patterns.
      events: requiredEvents(rule) as (readonly TraceEventName[])[],
      situation: situations[rule.kind],
      order: rule.kind === 'never-changes' ? 'none' : 'stream',
      ...(rule.kind !== 'one-at-a-time' && { overRestarts: true }),
      ...needs,
    },
    begin: (group) => judgeOfRule(rule, group),
  };
}

export const liveTakeover = 'a holder that is replaced while it runs';

const situations = {
  'never-decreases': 'a value that follows another of its key',
  'never-changes': 'a value that is logged again',
  'one-at-a-time': liveTakeover,
  'every-gets': 'a beginning that has ended',
};

function requiredEvents(rule: PlannedRule): (readonly string[])[] {
  if (rule.kind === 'every-gets') return [[rule.begun], rule.ended];
  if (rule.kind !== 'one-at-a-time')
    return [rule.needsFirst ? rule.events.slice(0, 1) : rule.events];
  const later = [...rule.acted, ...rule.released];
  return later.length === 0 ? [[rule.acquired]] : [[rule.acquired], later];
}

export function judgeOfRule(rule: PlannedRule, group: ObservedGroup): RuleJudge {
  switch (rule.kind) {
    case 'never-decreases':
      return rule.notation === 'either'
        ? new EitherNotation(rule, group)
        : new NeverDecreases(rule, group, rule.notation ?? 'decimal');
    case 'never-changes':
      return new NeverChanges(rule, group);
    case 'one-at-a-time':
      return new OneAtATime(rule, group);
    case 'every-gets':
      return new EveryGets(rule, group);
  }
}
