/**
 * Wraps the invariant of each pattern as a checker. A pattern (`nodes/patterns`) is one of dsp's
 * demo implementations of a distributed algorithm. Its invariants are checked against the traces,
 * the internal events that the nodes record, and not against what clients saw.
 */
import { patternNames, invariantsOf } from '../nodes/patterns/registry.ts';
import { phaseProcess, type History } from '../src/core/history/entry.ts';
import { marksIn } from '../src/core/history/entry-columns.ts';
import type { CheckInput } from '../src/core/seams/checker.ts';
import type { Invariant, InvariantResult } from '../src/core/seams/invariant.ts';
import type { TrueTimeNs } from '../src/core/time.ts';
import { TornTrace, type Trace } from '../src/core/model/trace.ts';
import { type CheckResult, invalid, unknown, valid } from '../src/core/findings/verdict.ts';
import type { NamedChecker } from './spec.ts';
import { judgeTraces, type InvariantOutcome } from './trace-pass.ts';
import { present } from '../src/core/data/present.ts';

export { clueFinders } from '../nodes/patterns/registry.ts';

export const invariantCheckers: readonly NamedChecker[] =
  invariantsOf(patternNames).map(invariantChecker);

/** Returns when all faults were healed, which is the start of `recover`, in the traces' time. */
function healedNs(history: History): TrueTimeNs | undefined {
  const mark = marksIn(history).find(
    ({ process, f }) => process === phaseProcess && f === 'recover',
  );
  return mark && ((history.header.originNs + mark.timeNs) as TrueTimeNs);
}

/** A violated invariant is a violation of safety. */
function invariantChecker(invariant: Invariant): NamedChecker {
  const { name, description } = invariant;
  return {
    name,
    description,
    spec: { checker: name },
    check(input) {
      const outcome = outcomesOf(input).get(name)!;
      if (outcome instanceof TornTrace)
        return { checker: name, verdict: unknown('torn'), summary: outcome.message, findings: [] };
      if (outcome instanceof Error) throw outcome;
      return toResult(name, outcome);
    },
  };

  /** Judges all of the run's invariants in one pass over its traces, and caches the outcomes. */
  function outcomesOf({ trace, history, checkers = [name] }: CheckInput) {
    const cached = outcomesByTrace.get(trace);
    if (cached?.has(name) === true) return cached;
    const wanted = invariantsOf(patternNames).filter((each) => checkers.includes(each.name));
    const outcomes = judgeTraces(wanted, { trace, healedNs: () => healedNs(history) });
    outcomesByTrace.set(trace, outcomes);
    return outcomes;
  }
}

const outcomesByTrace = new WeakMap<Trace, ReadonlyMap<string, InvariantOutcome>>();

function toResult(checker: string, judgement: InvariantResult): CheckResult {
  const { kind, summary } = judgement;
  switch (kind) {
    case 'held':
      return {
        checker,
        verdict: valid,
        summary,
        findings: [],
        ...present({ judged: judgement.judged }),
      };
    case 'vacuous':
      return { checker, verdict: unknown('vacuous'), summary, findings: [] };
    case 'violated':
      return {
        checker,
        verdict: invalid('safety'),
        summary,
        findings: [
          {
            type: checker,
            kind: 'safety',
            summary,
            entries: [],
            details: { events: judgement.events },
          },
        ],
      };
  }
}
