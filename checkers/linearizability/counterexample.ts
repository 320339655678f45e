/**
 * Turns the evidence of a linearizability violation into a finding with a counterexample.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In `events`, an operation's
 * number stands for its call, and `~number` for its return. The blocked operation is the one whose
 * return (`furthestEvent`) no order gets past. The evidence consists of the needed operations,
 * whose results contradict each other, and supporting ones, such as the writes that they read.
 * `wgl` is the reference engine. A retention says for each operation how much of it a weakened
 * problem keeps (`relax.ts`): call and result (`kept`), only the call (`forgotten`), or nothing.
 */
import type {
  CounterexampleOperation,
  LinearizabilityCounterexample,
} from '../../src/core/findings/counterexample.ts';
import { titleOf, unclassified } from '../../src/core/findings/finding-title.ts';
import type { Key } from '../../src/core/history/entry.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { attemptsOf } from './attempts.ts';
import type { Engine, SearchLimits } from './engine.ts';
import type { Model } from './model.ts';
import { violationHeadline, describeClientCall, onKey } from './headline.ts';
import { partialsOf } from './partials.ts';
import type { Problem } from './problem.ts';
import { lastReturnOf } from './queue/order.ts';
import { forgotten, kept, relax, upTo } from './relax.ts';
import { type ViolationEvidence, numbersWhere, shrinkViolation } from './shrink.ts';
import { wgl } from './wgl.ts';

/** Limits for minimising the counterexample, and for finding its longest orders. */
export interface FindingLimits {
  readonly shrinking: SearchLimits;
  /** The total steps of all searches that minimise it. */
  readonly stepsInAll: number;
  readonly orders: SearchLimits;
  /** For the reference engine when the verdict depends on it: the rest of the check's budget. */
  readonly proof: SearchLimits;
}

/**
 * Returns a `not-linearizable` finding with the smallest counterexample that the limits allow, or
 * undefined if the reference engine finds an order.
 *
 * The reference engine checks the reduced problem including the operations whose results are
 * ignored, because without them any read looks wrong. If it runs out of budget, a violation of a
 * custom model is only a note, unless the reference engine proves it on the whole problem.
 *
 * A finding with one of `knownTitles` is of no use, and is returned without that check.
 */
export function findingOf(
  engine: Engine,
  key: Key | undefined,
  problem: Problem,
  furthestEvent: number,
  limits: FindingLimits,
  knownTitles: ReadonlySet<string>,
): Finding | undefined {
  const attempts = attemptsOf(engine, limits.shrinking, limits.stepsInAll);
  const evidence = shrinkViolation(attempts, problem, furthestEvent);
  const details = counterexampleOf(key, problem, evidence);
  const finding = findingWith(problem, details);
  if (knownTitles.has(titleOf(finding))) return finding;
  const { kind } = wgl(relax(problem, evidence.retention).problem, limits.orders);
  if (kind === 'linearizable') return undefined;
  if (kind === 'exhausted' && engine !== wgl && needsProof(problem.model)) {
    const whole = wgl(problem, limits.proof);
    if (whole.kind === 'linearizable') return undefined;
    if (whole.kind === 'exhausted') return unproven(key, problem, evidence);
  }
  const orders = partialsOf(problem, evidence, limits.orders);
  if (orders === undefined) return undefined;
  return { ...finding, details: { ...details, ...orders } };
}

/** Shows the whole of a problem that is known to have no order, but is too hard for a search. */
export function findingOfAll(key: Key | undefined, problem: Problem): Finding {
  const last = lastReturnOf(problem);
  const retention = upTo(problem, last);
  const evidence = {
    needed: numbersWhere(retention, kept),
    supporting: numbersWhere(retention, forgotten),
    blocked: ~problem.events[last]!,
    retention,
    smallest: false,
  };
  return findingWith(problem, counterexampleOf(key, problem, evidence));
}

/** Shows the given operations, the blocked one first, without orders. */
export function findingOfSome(problem: Problem, needed: readonly number[]): Finding {
  const retention = new Uint8Array(0);
  const evidence = { needed, supporting: [], blocked: needed[0]!, retention, smallest: false };
  return findingWith(problem, counterexampleOf(undefined, problem, evidence));
}

function findingWith(problem: Problem, details: LinearizabilityCounterexample): Finding {
  const blockedFirst = details.operations.toSorted(
    (a, b) => Number(b.invokeIndex === details.blocked) - Number(a.invokeIndex === details.blocked),
  );
  return {
    type: 'not-linearizable',
    kind: 'safety',
    ...violationHeadline(problem, details.key, blockedFirst),
    entries: blockedFirst.map(({ invokeIndex }) => invokeIndex),
    details,
  };
}

/** A finding that only names the operation that cannot return. */
export function withoutCounterexample(
  key: Key | undefined,
  problem: Problem,
  furthestEvent: number,
): Finding {
  const blocked = describe(problem, ~problem.events[furthestEvent]!, false);
  return {
    type: 'not-linearizable',
    title: unclassified,
    kind: 'safety',
    summary: `${onKey(key)}${describeClientCall(blocked)} does not fit any order of the operations that had started`,
    entries: [blocked.invokeIndex],
  };
}

/**
 * Whether the model is a user's own and has hints that prune the search. A wrong hint could cause a
 * false violation, so the reference engine, which ignores them, must confirm it.
 */
const needsProof = (model: Model): boolean =>
  model.isOwn === true && (model.canReach !== undefined || model.nameCall !== undefined);

function unproven(
  key: Key | undefined,
  { operations }: Problem,
  { blocked }: ViolationEvidence,
): Finding {
  const { invokeIndex } = operations[blocked]!;
  return {
    type: 'unproven',
    kind: 'note',
    summary: `${onKey(key)}the model's hints allow no order at operation ${invokeIndex}, but the budget ended before its steps alone could prove this`,
    entries: [invokeIndex],
  };
}

/** Without partial orders. */
function counterexampleOf(
  key: Key | undefined,
  problem: Problem,
  evidence: ViolationEvidence,
): LinearizabilityCounterexample {
  const supporting = new Set(evidence.supporting);
  const numbers = [...evidence.needed, ...supporting];
  return {
    model: problem.model.name,
    key,
    operations: numbers
      .map((number) => describe(problem, number, supporting.has(number)))
      .toSorted((a, b) => a.invokeIndex - b.invokeIndex),
    initial: problem.model.describeState(problem.model.initial),
    partials: [],
    exhaustive: false,
    blocked: problem.operations[evidence.blocked]!.invokeIndex,
    smallest: evidence.smallest,
  };
}

function describe(
  problem: Problem,
  number: number,
  isSupporting: boolean,
): CounterexampleOperation {
  const operation = problem.operations[number]!;
  return {
    invokeIndex: operation.invokeIndex,
    completeIndex: operation.completeIndex,
    process: operation.process,
    callNs: operation.callNs,
    returnNs: operation.outcome === 'info' ? undefined : operation.returnNs,
    outcome: operation.outcome,
    description: problem.model.describeCall(problem.calls[number], operation.outcome),
    ...(isSupporting ? { supporting: true } : {}),
  };
}
