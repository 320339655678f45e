/**
 * Finds partial linearizations of a counterexample, for the report: the longest orders and, for an
 * operation that none of these contains, the longest that does. Each comes with the operations that
 * cannot follow at its end.
 *
 * The reference engine finds them, regardless of which engine found the violation, because it tries
 * all orders. None of them may be complete.
 *
 * A complete order would disprove the violation. In `events`, an operation's number stands for its
 * call, and `~number` for its return. The evidence has the `needed` operations, whose results are
 * `kept`, and `supporting` ones, whose results are ignored (`forgotten`). The blocked operation is
 * the one whose return no order gets past.
 */
import type {
  PartialLinearization,
  StuckOperation,
} from '../../src/core/findings/counterexample.ts';
import type { SearchLimits } from './engine.ts';
import { illegal } from './model.ts';
import type { Problem } from './problem.ts';
import { forgotten, kept, relax } from './relax.ts';
import type { ViolationEvidence } from './shrink.ts';
import { wgl } from './wgl.ts';

/** The longest first; each list is limited. */
export interface Orders {
  readonly partials: readonly PartialLinearization[];
  /** False if the limits ended the search, so that longer ones may exist. */
  readonly exhaustive: boolean;
}

/** Orders only the operations of the evidence. Returns undefined if a complete order exists. */
export function partialsOf(
  problem: Problem,
  evidence: ViolationEvidence,
  limits: SearchLimits,
): Orders | undefined {
  const retention = new Uint8Array(problem.size);
  for (const number of evidence.needed) retention[number] = kept;
  for (const number of evidence.supporting) retention[number] = forgotten;
  const { problem: small, origin } = relax(problem, retention);
  const ends = deadEnds(small, (operation) => origin[operation] === evidence.blocked);
  const outcome = wgl(small, limits, ends.record);
  if (outcome.kind === 'linearizable') return undefined;
  return {
    partials: ends.selected().map((end) => partialOf(small, end)),
    exhaustive: outcome.kind === 'not-linearizable',
  };
}

/** Where a search got stuck: the return that it could not pass, and the order up to there. */
interface DeadEnd {
  readonly event: number;
  readonly order: readonly number[];
  /** How many operations of the order are required. */
  readonly length: number;
}

/** How many orders are shown: those that reach the blocked return, and the others. */
const furthestMax = 5;
const othersMax = 10;

/**
 * Collects the longest orders up to the blocked return, and one containing each other operation.
 */
function deadEnds({ size, events, required }: Problem, isBlocked: (operation: number) => boolean) {
  // The longest orders that end at the blocked return, keyed by their content to drop duplicates.
  let furthest = new Map<string, DeadEnd>();
  let lengthMax = -1;
  // By operation, the longest order that contains it.
  const longestWith: (DeadEnd | undefined)[] = Array.from({ length: size });

  function keepFurthest(end: DeadEnd): void {
    if (end.length > lengthMax) furthest = new Map();
    lengthMax = Math.max(lengthMax, end.length);
    if (end.length === lengthMax && furthest.size < furthestMax)
      furthest.set(end.order.join(), end);
  }

  return {
    record: (event: number, order: readonly number[]): void => {
      const end = { event, order, length: order.filter((each) => each < required).length };
      if (isBlocked(~events[event]!)) keepFurthest(end);
      for (const operation of order)
        if (end.length > (longestWith[operation]?.length ?? -1)) longestWith[operation] = end;
    },
    selected(): DeadEnd[] {
      const first = [...furthest.values()];
      const others = longestWith.filter(
        (end, operation) =>
          end !== undefined && !first.some(({ order }) => order.includes(operation)),
      ) as DeadEnd[];
      const longestFirst = [...new Set(others)].toSorted((a, b) => b.length - a.length);
      return [...first, ...longestFirst.slice(0, othersMax)];
    },
  };
}

/** Replays a dead end for the report: its states, and why each pending operation cannot follow. */
function partialOf(small: Problem, { event, order }: DeadEnd): PartialLinearization {
  const { model, calls, events, operations } = small;
  const states: unknown[] = [model.initial];
  for (const operation of order) {
    const after = model.step(states.at(-1), calls[operation]);
    if (after === illegal) throw new Error('an engine reported an order that its model forbids');
    states.push(after);
  }
  const waitsFor = ~events[event]!;
  const inOrder = new Set(order);
  const others = events
    .subarray(0, event)
    .filter((each) => each >= 0 && each !== waitsFor && !inOrder.has(each));
  return {
    order: order.map((operation) => operations[operation]!.invokeIndex),
    states: states.slice(1).map((state) => model.describeState(state)),
    stuck: [waitsFor, ...others].map((operation): StuckOperation => ({
      invokeIndex: operations[operation]!.invokeIndex,
      why: whyNotNext(small, states.at(-1), operation),
    })),
  };
}

/** Why an operation cannot follow an order that ends in that state. */
function whyNotNext({ model, calls }: Problem, state: unknown, operation: number): string {
  const call = calls[operation];
  if (model.step(state, call) !== illegal)
    return 'may take effect here, but no complete order begins like this';
  const prefix = `cannot take effect here: the state is ${model.describeState(state)}`;
  const effect = model.effect?.(call);
  if (effect !== undefined && 'needs' in effect)
    return `${prefix}, and it needs ${model.describeState(effect.needs)}`;
  if (effect !== undefined && 'forbids' in effect) return `${prefix}, and it needs any other`;
  return `${prefix}, in which it is not possible`;
}
