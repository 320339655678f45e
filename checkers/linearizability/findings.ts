/**
 * Turns the first few linearizability violations into findings, each with its smallest
 * counterexample.
 *
 * A part is one object (key) of the history, and a violation's `partIndex` is an index into
 * `parts`. A problem is the numbered operations of one object (`problem.ts`). The blocked operation
 * is the one whose return no order gets past. `dsp` is the default engine, and `wgl` the reference
 * engine, which users know as `porcupine`.
 */
import type { Key } from '../../src/core/history/entry.ts';
import { titleOf } from '../../src/core/findings/finding-title.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { attemptsOf } from './attempts.ts';
import { withCause } from './causes.ts';
import {
  type FindingLimits,
  findingOf,
  findingOfAll,
  withoutCounterexample,
} from './counterexample.ts';
import { noState } from './effects.ts';
import type { SearchLimits } from './engine.ts';
import { type EngineName, engines } from './engines.ts';
import { etcdFinding } from './etcd/finding.ts';
import { firstViolations } from './first-violations.ts';
import { onKey } from './headline.ts';
import { furthestEventOf } from './jit/furthest.ts';
import type { Model } from './model.ts';
import type { HistoryPart } from './parts.ts';
import { operationOfEvent, type Problem } from './problem.ts';
import { queueCoreOf } from './queue/core.ts';
import type { PartViolation } from './search.ts';
import { wgl } from './wgl.ts';

/**
 * Findings for the first few violations, sorted by blocked operation. If the reference engine does
 * not confirm a counterexample, it checks the whole problem; if it finds an order there too, the
 * finding is only a note that the engines disagree.
 */
export function violationFindings(
  engine: EngineName,
  parts: readonly HistoryPart[],
  violations: readonly PartViolation[],
  limits: Omit<SearchLimits, 'stepsMax'>,
  counterexamples: boolean,
): Finding[] {
  const searchLimits = { ...limits, stepsMax: shrinkStepsMax };
  const attempts =
    engine === 'dsp' ? attemptsOf(engines.dsp, searchLimits, stepsForRanking) : undefined;
  const shown = firstViolations(violations, findingsMax, attempts);
  const explain = explainer(engine, parts, limits, counterexamples, shown.length);
  const findings = shown.map((violation) => explain(violation, noTitles));
  // The blocked operation may be a later one than the search reported.
  return findings.toSorted((a, b) => blockedEntryOf(a) - blockedEntryOf(b));
}

/**
 * Turns a violation into a finding. If its title is among `knownTitles`, the finding is neither
 * confirmed nor complete, and must not be reported.
 */
export type ExplainViolation = (
  violation: PartViolation,
  knownTitles: ReadonlySet<string>,
) => Finding;

const noTitles: ReadonlySet<string> = new Set();

/**
 * Returns a function that turns a violation into a finding. Each call gets `1 / sharers` of the
 * budget for shrinking.
 */
export function explainer(
  engine: EngineName,
  parts: readonly HistoryPart[],
  limits: Omit<SearchLimits, 'stepsMax'>,
  counterexamples: boolean,
  sharers = findingsMax,
): ExplainViolation {
  // The general case: shrinks the problem by repeated searches.
  const bySearch: ExplainViolation = (
    { partIndex, problem, furthestEvent: reached },
    knownTitles,
  ) => {
    const stepsMax = shrinkStepsMax + shrinkStepsPerOperation * problem.size;
    const shrinking = { ...limits, stepsMax };
    const stepsInAll = stepsForAllFindings / sharers;
    // The default engine backtracks early, so the event that it reached is only a starting point.
    const furthest =
      engine === 'dsp'
        ? furthestEventOf(attemptsOf(engines.dsp, shrinking, stepsInAll), problem, reached)
        : reached;
    const { key } = parts[partIndex]!;
    if (!counterexamples && problem.model.isOwn !== true)
      return withoutCounterexample(key, problem, furthest);
    const findingLimits = {
      shrinking,
      stepsInAll,
      orders: { ...limits, stepsMax: Math.min(stepsMax, ordersStepsMax) },
      proof: { ...limits, stepsMax: Number.POSITIVE_INFINITY },
    };
    // `findingOf` gives undefined if the reference engine finds an order for the counterexample.
    // That engine then tries the whole problem. If it finds no violation, the engines disagree.
    return (
      findingOf(engines[engine], key, problem, furthest, findingLimits, knownTitles) ??
      byReference(key, problem, findingLimits) ??
      disagreement(engine, key, operationOfEvent(problem, reached).invokeIndex)
    );
  };
  // For a queue with unique values: first reduces the problem to its core, the few elements that
  // the violation needs. Undefined for other problems.
  const byQueueCore = ({ partIndex, problem: whole }: PartViolation): Finding | undefined => {
    const problem = engine === 'dsp' ? queueCoreOf(whole, limits.deadlineMs) : undefined;
    if (problem === undefined) return undefined;
    const { key } = parts[partIndex]!;
    if (problem.size > searchedCoreSizeMax) return findingOfAll(key, problem);
    const outcome = wgl(problem, { ...limits, stepsMax: shrinkStepsMax });
    if (outcome.kind === 'exhausted') return findingOfAll(key, problem);
    if (outcome.kind === 'linearizable')
      return disagreement(engine, key, problem.operations[0]!.invokeIndex);
    return bySearch({ partIndex, problem, furthestEvent: outcome.furthestEvent }, noTitles);
  };
  // For etcd. Undefined for other models.
  const byRevisions = ({ problem }: PartViolation): Finding | undefined =>
    engine === 'dsp' ? etcdFinding(problem, limits) : undefined;
  return (violation, knownTitles) => {
    const { partIndex, problem } = violation;
    const finding =
      byQueueCore(violation) ?? byRevisions(violation) ?? bySearch(violation, knownTitles);
    if (knownTitles.has(titleOf(finding)) || hasOnlyCommonValues(problem, finding)) return finding;
    return withCause(finding, problem.model, parts[partIndex]!.recorded());
  };
}

/**
 * Whether each value that the finding's operations need had several writes by the blocked return.
 * `withCause` comments only on values with at most one, and reads the whole object to find them.
 */
function hasOnlyCommonValues(problem: Problem, { kind, entries }: Finding): boolean {
  const { model, effects, operations } = problem;
  if (kind !== 'safety' || effects === undefined || !isSingleRegister(model)) return false;
  const shown = new Set(entries);
  const blocked = operations.find(({ invokeIndex }) => invokeIndex === entries[0])!;
  const writes = new Int32Array(effects.values);
  const needed: number[] = [];
  for (let number = 0; number < operations.length; number++) {
    const { invokeIndex } = operations[number]!;
    if (invokeIndex > blocked.completeIndex!) continue;
    if (effects.leaves[number] !== noState) writes[effects.leaves[number]!]!++;
    if (effects.needs[number] !== noState && shown.has(invokeIndex))
      needed.push(effects.needs[number]!);
  }
  return needed.every((value) => writes[value]! > 1);
}

const isSingleRegister = ({ name }: Model): boolean =>
  name === 'register' || name === 'cas-register';

/** A finding's first entry is the operation that cannot return. */
const blockedEntryOf = ({ entries: [operation] }: Finding): number => operation!;

function byReference(
  key: Key | undefined,
  problem: Problem,
  limits: FindingLimits,
): Finding | undefined {
  const outcome = wgl(problem, limits.shrinking);
  if (outcome.kind !== 'not-linearizable') return undefined;
  return findingOf(wgl, key, problem, outcome.furthestEvent, limits, noTitles);
}

const disagreement = (engine: EngineName, key: Key | undefined, operation: number): Finding => ({
  type: 'engines-disagree',
  kind: 'note',
  summary: `${onKey(key)}the engine ${engine} finds no order at operation ${operation}, but the engine porcupine does: one of them, or the model, is wrong`,
  entries: [operation],
});

/** The note for an object for which an engine returned an invalid order. */
export const refutation = (engine: EngineName, part: HistoryPart): Finding => ({
  type: 'engines-disagree',
  kind: 'note',
  summary: `${onKey(part.key)}the engine ${engine} returned an order that the model does not allow: one of them is wrong`,
  entries: [],
});

const findingsMax = 3;
/**
 * A queue's core with more operations is shown whole instead of being searched. The search would
 * only use up its steps, and each of them copies the queue.
 */
const searchedCoreSizeMax = 100;
/** Shrinking only helps the reader, so all findings share a small separate budget for it. */
const stepsForAllFindings = 1_500_000;
/** The budget for finding out which violations are the earliest. */
const stepsForRanking = 500_000;
/** Finding orders copies one at every dead end, so its limit does not grow with the history. */
const ordersStepsMax = 200_000;
/** Each search while shrinking may take this many steps, plus some for each operation. */
const shrinkStepsMax = 50_000;
const shrinkStepsPerOperation = 50;
