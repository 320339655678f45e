/**
 * Wraps the invariant of each pattern as a checker. A pattern (`nodes/patterns`) is one of dsp's
 * demo implementations of a distributed algorithm. Its invariants are checked against the traces,
 * the internal events that the nodes record, and not against what clients saw. A user's system
 * has traces that dsp wrote from what it observed, and `observed/` judges those.
 */
import { invariantsOf, observedInvariantsOf, patternNames } from '../nodes/patterns/registry.ts';
import { phaseProcess, type History } from '../src/core/history/entry.ts';
import { marksIn } from '../src/core/history/entry-columns.ts';
import type { CheckInput } from '../src/core/seams/checker.ts';
import {
  type Caveat,
  type Invariant,
  type InvariantResult,
  vacuous,
} from '../src/core/seams/invariant.ts';
import type { DeclaredPatterns } from '../src/core/seams/observed-invariant.ts';
import { isObserved } from '../src/core/model/observed.ts';
import type { TrueTimeNs } from '../src/core/time.ts';
import { TornTrace, type Trace } from '../src/core/model/trace.ts';
import { invariantCaveat } from '../src/core/findings/effect-notes.ts';
import {
  type CheckResult,
  type Finding,
  invalid,
  unknown,
  valid,
} from '../src/core/findings/verdict.ts';
import { allPatterns, declaredInvariants, declaredPatternOf } from './observed/declared.ts';
import { discontinuitiesIn } from './observed/discontinuities.ts';
import { unmatchedNotes } from './observed/unmatched-events.ts';
import type { NamedChecker } from './spec.ts';
import { judgeTraces, type InvariantOutcome } from './trace-pass.ts';
import { present } from '../src/core/data/present.ts';

export { clueFinders } from '../nodes/patterns/registry.ts';

export const invariantCheckers: readonly NamedChecker[] = [
  ...new Map(
    [...invariantsOf(patternNames), ...observedInvariantsOf(patternNames)].map((invariant) => [
      invariant.name,
      invariantChecker(invariant),
    ]),
  ).values(),
];

/** Returns when all faults were healed, which is the start of `recover`, in the traces' time. */
function healedNs(history: History): TrueTimeNs | undefined {
  const mark = marksIn(history).find(
    ({ process, f }) => process === phaseProcess && f === 'recover',
  );
  return mark && ((history.header.originNs + mark.timeNs) as TrueTimeNs);
}

/** `declared` is given for a user's system. */
export function invariantChecker(
  { name, description }: Pick<Invariant, 'name' | 'description'>,
  declared?: DeclaredPatterns,
): NamedChecker {
  const pattern = declared && declaredPatternOf(name, declared);
  return {
    name,
    description,
    spec: { checker: name, ...(declared && { options: { patterns: declared } }) },
    check(input) {
      const outcome = outcomesOf(input).get(name) ?? vacuous('it does not apply to these traces');
      const result = resultOfInvariant(name, outcome, pattern);
      const rule =
        pattern && observedInvariantsOf([pattern]).find((each) => each.name === name)?.rule;
      if (!rule || !result.notApplicable) return result;
      return { ...result, findings: [...result.findings, ...unmatchedNotes(rule, input.trace)] };
    },
  };

  /** Judges all of the run's invariants in one pass over its traces, and caches the outcomes. */
  function outcomesOf({ trace, history, checkers = [name] }: CheckInput) {
    const cached = outcomesByTrace.get(trace);
    if (cached?.has(name) === true) return cached;
    const invariants =
      declared !== undefined ||
      observedTraces.getOrInsertComputed(trace, () => isObservedTrace(trace))
        ? declaredInvariants(declared ?? allPatterns, discontinuitiesIn(history))
        : invariantsOf(patternNames);
    const wanted = invariants.filter((each) => checkers.includes(each.name));
    const outcomes = judgeTraces(wanted, { trace, healedNs: () => healedNs(history) });
    outcomesByTrace.set(trace, outcomes);
    return outcomes;
  }
}

/** `pattern` is given for a user's system. */
export function resultOfInvariant(
  name: string,
  outcome: InvariantOutcome,
  pattern: string | undefined,
): CheckResult {
  if (outcome instanceof TornTrace)
    return { checker: name, verdict: unknown('torn'), summary: outcome.message, findings: [] };
  if (outcome instanceof Error) throw outcome;
  const caveats = (outcome.kind !== 'violated' && outcome.caveats) || [];
  const result = withCaveats(toResult(name, outcome), caveats);
  if (pattern === undefined) return result;
  // Only a whole pattern that was not judged makes a user's run unknown.
  const isUnjudged = outcome.kind === 'vacuous' && !caveats[0]?.isUndecided;
  return { ...result, pattern, ...(isUnjudged && { notApplicable: true }) };
}

/** Whether dsp wrote the trace. Each of those begins with `started`. */
function isObservedTrace(trace: Trace): boolean {
  for (const event of trace.withErrors?.(new Set(['started'])) ?? trace.of('started'))
    if (!(event instanceof Error)) return isObserved(event);
  return false;
}

const observedTraces = new WeakMap<Trace, boolean>();
const outcomesByTrace = new WeakMap<Trace, ReadonlyMap<string, InvariantOutcome>>();

function withCaveats(result: CheckResult, caveats: readonly Caveat[]): CheckResult {
  const [first] = caveats;
  if (first === undefined) return result;
  const { checker } = result;
  const findings = caveats.map(({ summary, events }): Finding => ({
    type: invariantCaveat,
    kind: 'note',
    summary,
    entries: [],
    details: { events },
  }));
  if (first.isUndecided)
    return { checker, verdict: unknown('undecided'), summary: first.summary, findings };
  const summary = [result, ...caveats].map((each) => each.summary).join('; ');
  return { ...result, summary, findings };
}

function toResult(checker: string, judgement: InvariantResult): CheckResult {
  const { kind, summary } = judgement;
  switch (kind) {
    case 'held':
      return {
        checker,
        verdict: valid,
        summary,
        findings: [],
        ...present({ judged: judgement.judged, idleRoles: judgement.idleRoles }),
      };
    case 'vacuous':
      return {
        checker,
        verdict: unknown('vacuous'),
        summary,
        findings: [],
        ...present({ lacked: judgement.lacked }),
      };
    case 'violated': {
      const violation = judgement.isLiveness ? 'liveness' : 'safety';
      return {
        checker,
        verdict: invalid(violation),
        summary,
        findings: [
          {
            type: checker,
            kind: violation,
            summary,
            entries: [],
            details: { events: judgement.events },
          },
        ],
      };
    }
  }
}
