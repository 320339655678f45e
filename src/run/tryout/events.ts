/**
 * The stage `events`: what the nodes reported, and which invariants lack their events. It runs
 * after the cluster has ended, when the traces are complete.
 */
import { declaredInvariants } from '../../../checkers/observed/declared.ts';
import { unmatchedNotes } from '../../../checkers/observed/unmatched-events.ts';
import { userRuleInvariant } from '../../../checkers/observed/user-rule.ts';
import { judgeTraces } from '../../../checkers/trace-pass.ts';
import {
  eventLabels,
  observedInvariantsOf,
  patternNamed,
} from '../../../nodes/patterns/registry.ts';
import { liveTakeover } from '../../core/event-rules/rule-invariant.ts';
import { eventsOfRule, type PlannedRule } from '../../core/model/event-rules.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { EventProblem } from '../../core/model/system-events.ts';
import type { Trace, TraceEventName } from '../../core/model/trace.ts';
import type { DeclaredPatterns } from '../../core/seams/observed-invariant.ts';
import { readTraces } from '../../store/traces.ts';
import { type StageResult, TryoutProblem } from './stage.ts';

/** Undefined for a system that declares no pattern and no rule. */
export function checkEvents(
  plan: Plan,
  folder: string,
  problems: readonly EventProblem[],
): StageResult | undefined {
  const { patternsByRole: declared = {}, eventRules = [] } = plan;
  if (plan.patterns === undefined) return undefined;
  const malformed = problems.find(({ mustBeFixed }) => mustBeFixed);
  if (malformed !== undefined)
    throw new TryoutProblem(
      malformed.summary,
      'check `events`, `memberId`, `status` and the JSON lines that the nodes print',
    );
  const stored = readTraces(folder, plan);
  const trace = stored.remains ?? stored;
  const { judging, idle } = invariantsBySupport(declared, eventRules, trace);
  const warnings = [
    ...eventRules.flatMap((rule) => unmatchedNotes(rule, trace)).map(({ summary }) => summary),
    ...problems.map(({ summary }) => summary),
    ...idlePatterns(declared, judging).map(
      (name) => `no data for the pattern ${name}; a run without data for it is unknown`,
    ),
  ];
  return {
    outcome: warnings.length === 0 ? 'ok' : 'warning',
    summary:
      eventCounts(trace, [...eventRules, ...rulesOfPatterns(declared)]).join(', ') || 'none seen',
    notes: [
      ...(judging.length > 0 ? [`enough for ${judging.join(', ')}`] : []),
      ...idle,
      ...warnings,
    ],
  };
}

/** Does not say whether an invariant held, because a tryout gives no verdict. */
function invariantsBySupport(
  declared: DeclaredPatterns,
  rules: readonly PlannedRule[],
  trace: Trace,
): { readonly judging: readonly string[]; readonly idle: readonly string[] } {
  const judging: string[] = [];
  const idle: string[] = [];
  const run = { trace, healedNs: () => undefined };
  const ofRules = rules.map((rule) => userRuleInvariant(rule, []));
  const invariants = [...declaredInvariants(declared, []), ...ofRules];
  for (const [name, outcome] of judgeTraces(invariants, run)) {
    if (outcome instanceof Error) throw outcome;
    // A tryout has no takeover, so the events of a holder are enough.
    if (outcome.kind === 'vacuous' && !outcome.lacked?.includes(liveTakeover))
      idle.push(`no data: ${name} ${outcome.summary}`);
    else judging.push(name);
  }
  return { judging, idle };
}

/** A pattern without invariants is judged from the history, which a tryout does not have. */
const idlePatterns = (declared: DeclaredPatterns, judging: readonly string[]): string[] =>
  [...new Set(Object.values(declared).flat())].filter((pattern) => {
    const invariants = observedInvariantsOf([pattern]);
    const isOfEvents = invariants.length > 0 && patternNamed(pattern)!.judgedBy === undefined;
    return isOfEvents && !invariants.some(({ name }) => judging.includes(name));
  });

const rulesOfPatterns = (declared: DeclaredPatterns): PlannedRule[] =>
  observedInvariantsOf(Object.values(declared).flat()).flatMap(({ rule }) => rule ?? []);

function eventCounts(trace: Trace, rules: readonly PlannedRule[]): string[] {
  const counts = new Map<string, number>();
  const names = [...eventLabels.keys(), ...rules.flatMap(eventsOfRule)] as TraceEventName[];
  for (const { event, seen } of trace.of(...names))
    if (seen?.source !== 'dsp') counts.set(event, (counts.get(event) ?? 0) + 1);
  // A rule can judge without some of its events, so only a count of 0 shows a wrong matcher.
  for (const events of rules.map(eventsOfRule))
    if (counts.has(events[0]!))
      for (const event of events) counts.set(event, counts.get(event) ?? 0);
  return Array.from(counts, ([event, count]) => `${count} ${event}`);
}
