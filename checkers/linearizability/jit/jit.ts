/**
 * The fast linearizability engine: depth-first search that is *just in time* (Lowe 2017, section
 * 5): an operation takes effect only because a return that cannot be passed forces a choice.
 *
 * A walk (walk.ts) moves over the history as far as it can without choosing. When it is stuck at a
 * return, the search opens a frame with the candidates (candidates.ts): the operation that returns,
 * or others that may come before it. After each choice the walk moves on. A frame whose candidates
 * have all failed is recorded, and never opened again.
 *
 *   Failed only. A configuration is recorded when its frame is exhausted, not when visited, so a
 *   history that needs no search costs no memory. What failed with some optional operations spent
 *   also fails with more of them (configurations.ts).
 *
 *   Windows. A configuration is kept as the part of the set of operations that is neither all ones
 *   nor all zeros, which is as wide as the history is concurrent, however long it is
 *   (operation-set.ts).
 *
 *   Restarts. After many frames without progress, the search drops its choices without
 *   recording them as failed, and restarts with the candidates in another order, and with
 *   twice as many frames. Recorded configurations are kept.
 *
 * Example: write 1 and write 2 are open, then a read of 1 returns. The walk is stuck at that read;
 * the only candidate that makes it legal is write 1, so it is tried first. The read closes. Then
 * write 1 returns, and is passed; then write 2, where the walk is stuck, and takes write 2 itself.
 * No configuration was recorded, and no order tried twice.
 *
 * Required operations must take effect, and have the numbers below `required`. Optional ones have
 * an unknown outcome, and may take effect or not. In `events`, an operation's number stands for
 * its call, and `~number` for its return.
 */
import { configurations } from '../configurations.ts';
import { type Engine, type SearchOutcome, stepCounter } from '../engine.ts';
import type { Problem } from '../problem.ts';
import { firstClash } from '../zones.ts';
import { candidateFinder, orders } from './candidates.ts';
import { reachabilityOf } from './reach.ts';
import { compileModel } from './rules.ts';
import { jitWalkOf } from './walk.ts';

/**
 * The outcome's `furthestEvent` is where the search stopped. It backtracks early when a later
 * operation becomes impossible, so the event that no order gets past may be a later one (see
 * furthest.ts).
 */
export const jit: Engine = (problem, limits) => {
  // For registers with unique writes, a contradiction can be found without a search.
  const clash = firstClash(problem);
  if (clash !== undefined)
    return { kind: 'not-linearizable', furthestEvent: clash.event, steps: 0 };
  const search = searchOf(problem);
  const budget = stepCounter(limits, search);
  if (search.begin()) return linear(search.order(), budget.spent());
  while (search.isOpen()) {
    const exhausted = budget.spend();
    if (exhausted !== undefined) return exhausted;
    if (search.step()) return linear(search.order(), budget.spent());
  }
  return {
    kind: 'not-linearizable',
    furthestEvent: search.furthestEvent(),
    steps: budget.spent(),
  };
};

const linear = (order: Int32Array, steps: number): SearchOutcome => ({
  kind: 'linearizable',
  order,
  steps,
});

function searchOf(problem: Problem) {
  const rules = compileModel(problem);
  const walk = jitWalkOf(problem, rules);
  const returnOf = returnsOf(problem);
  const candidates = candidateFinder(problem, rules, walk, returnOf);
  // Look-ahead for dead ends in models without effects. Those with effects use `walk.values`.
  const reach =
    rules.effects === undefined && problem.model.canReach !== undefined
      ? reachabilityOf(problem, rules, walk, returnOf)
      : undefined;
  const failed = configurations();
  // The stack of frames, as parallel arrays: the trail length to undo to, the end of the frame's
  // candidates in `candidateList`, and the next candidate to try.
  const trailMarks: number[] = [];
  const candidatesEnd: number[] = [];
  const nextCandidate: number[] = [];
  const candidateList: number[] = [];
  let depth = 0;
  let orderIndex = 0;
  // Progress: the furthest event reached, and the fewest required operations that were left.
  let furthest = -1;
  let leftMin = problem.required;
  let framesMax = framesMaxFirst;
  let framesWithoutProgress = 0;

  function openFrame(): void {
    if (walk.position() > furthest) {
      furthest = walk.position();
      framesWithoutProgress = 0;
    }
    if (walk.left() < leftMin) leftMin = walk.left();
    if (isHopeless()) return;
    const first = depth === 0 ? 0 : candidatesEnd[depth - 1]!;
    trailMarks[depth] = walk.mark();
    nextCandidate[depth] = first;
    candidatesEnd[depth] = candidates.collect(candidateList, first, orders[orderIndex]!);
    depth++;
  }

  /**
   * The blocked operation needs a value that no remaining operation writes, or a pending one needs
   * an unreachable state.
   */
  function isHopeless(): boolean {
    const { values } = walk;
    if (values === undefined) return reach?.isAnyWaitingLost() === true;
    const needed = values.needs[~problem.events[walk.position()]!]!;
    return needed >= 0 && needed !== walk.state() && values.isLost(needed);
  }

  /**
   * How many upcoming reads to check. The longer the search makes no progress, the further it looks
   * ahead, because the wrong choice may be a much earlier one.
   */
  const readersAhead = (): number =>
    Math.min(1 + Math.floor(framesWithoutProgress / framesPerReader), readersAheadMax);

  /**
   * Whether the last choice is wrong because some pending operation should have come before it. If
   * so, that operation becomes the frame's next candidate.
   */
  function isTooLate(top: number): boolean {
    const belated = reach!.belated();
    if (belated < 0) return false;
    const next = nextCandidate[top]!;
    for (let i = next; i < candidatesEnd[top]!; i++) {
      if (candidateList[i] !== belated) continue;
      candidateList.copyWithin(next + 1, next, i);
      candidateList[next] = belated;
    }
    return true;
  }

  function restart(): void {
    walk.undoTo(trailMarks[0]!);
    depth = 0;
    orderIndex = (orderIndex + 1) % orders.length;
    if (orderIndex === 0) framesMax *= 2;
    framesWithoutProgress = 0;
    openFrame();
  }

  return {
    isOpen: () => depth > 0,
    furthestEvent: () => furthest,
    linearizedMax: () => problem.required - leftMin,
    order: () => walk.order(),
    bytes: () =>
      failed.bytes() +
      rules.bytes() +
      8 * candidateList.length +
      fixedBytesPerOperation * problem.size,
    begin(): boolean {
      walk.settle();
      if (walk.left() > 0) openFrame();
      return walk.left() === 0;
    },
    /** Tries the next candidate of the innermost frame; true when the order is complete. */
    step(): boolean {
      const top = depth - 1;
      walk.undoTo(trailMarks[top]!);
      if (nextCandidate[top] === candidatesEnd[top]) {
        // All candidates have failed: record the configuration.
        failed.visit(walk.required, walk.spent, walk.state());
        depth--;
        return false;
      }
      if (!walk.tryTake(candidateList[nextCandidate[top]!++]!)) return false;
      if (reach?.isAnyReaderLost(readersAhead()) === true) return false;
      if (reach !== undefined && isTooLate(top)) return false;
      walk.settle();
      if (walk.left() === 0) return true;
      if (failed.wasVisited(walk.required, walk.spent, walk.state())) return false;
      openFrame();
      if (++framesWithoutProgress > framesMax) restart();
      return false;
    },
  };
}

function returnsOf({ events, size }: Problem): Int32Array {
  const returns = new Int32Array(size);
  for (let position = 0; position < events.length; position++)
    if (events[position]! < 0) returns[~events[position]!] = position;
  return returns;
}

/** The look-ahead grows by one read for this many frames without progress. */
const framesPerReader = 16;
const readersAheadMax = 64;

/** Frames without progress before the first restart. */
const framesMaxFirst = 1000;

/** The estimated memory of the walk, rings, trail, reach and problem, per operation. */
const fixedBytesPerOperation = 144;
