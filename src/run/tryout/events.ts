/**
 * The stage `events`: what the nodes reported, and which invariants lack their events. It runs
 * after the cluster has ended, when the traces are complete.
 */
import { declaredInvariants } from '../../../checkers/observed/declared.ts';
import { judgeTraces } from '../../../checkers/trace-pass.ts';
import { eventLabels, observedInvariantsOf } from '../../../nodes/patterns/registry.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { EventProblem } from '../../core/model/system-events.ts';
import type { Trace, TraceEventName } from '../../core/model/trace.ts';
import type { DeclaredPatterns } from '../../core/seams/observed-invariant.ts';
import { readTraces } from '../../store/traces.ts';
import { type StageResult, TryoutProblem } from './stage.ts';

/** Undefined for a system that declares no pattern. */
export function checkEvents(
  plan: Plan,
  folder: string,
  problems: readonly EventProblem[],
): StageResult | undefined {
  const declared = plan.patternsByRole;
  if (declared === undefined) return undefined;
  const malformed = problems.find(({ mustBeFixed }) => mustBeFixed);
  if (malformed !== undefined)
    throw new TryoutProblem(
      malformed.summary,
      'check `events`, `memberId`, `status` and the JSON lines that the nodes print',
    );
  const stored = readTraces(folder, plan);
  const trace = stored.remains ?? stored;
  const { judging, idle } = invariantsBySupport(declared, trace);
  const warnings = [
    ...problems.map(({ summary }) => summary),
    ...idlePatterns(declared, judging).map(
      (name) => `nothing judged the pattern ${name}; a run in which that stays so is unknown`,
    ),
  ];
  return {
    outcome: warnings.length === 0 ? 'ok' : 'warning',
    summary: eventCounts(trace).join(', ') || 'none seen',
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
  trace: Trace,
): { readonly judging: readonly string[]; readonly idle: readonly string[] } {
  const judging: string[] = [];
  const idle: string[] = [];
  const run = { trace, healedNs: () => undefined };
  for (const [name, outcome] of judgeTraces(declaredInvariants(declared, []), run)) {
    if (outcome instanceof Error) throw outcome;
    if (outcome.kind === 'vacuous') idle.push(`judged nothing: ${name} ${outcome.summary}`);
    else judging.push(name);
  }
  return { judging, idle };
}

/** A pattern without invariants is judged from the history, which a tryout does not have. */
const idlePatterns = (declared: DeclaredPatterns, judging: readonly string[]): string[] =>
  [...new Set(Object.values(declared).flat())].filter((pattern) => {
    const invariants = observedInvariantsOf([pattern]);
    return invariants.length > 0 && !invariants.some(({ name }) => judging.includes(name));
  });

function eventCounts(trace: Trace): string[] {
  const counts = new Map<string, number>();
  for (const { event, seen } of trace.of(...([...eventLabels.keys()] as TraceEventName[])))
    if (seen?.source !== 'dsp') counts.set(event, (counts.get(event) ?? 0) + 1);
  return Array.from(counts, ([event, count]) => `${count} ${event}`);
}
