/**
 * Chooses which operations may take effect next when the walk (`walk.ts`) is blocked at a return,
 * and in which order to try them. A required operation returned `ok`; an optional one has an
 * unknown outcome. A helper is an operation that makes the blocked one legal.
 *
 * A candidate is left out only if another choice covers it:
 *
 *   Alike. Of pending operations with the same effect, only the first one to return is tried, and
 *   an optional one only if no required one has that effect. Equal operations are interchangeable.
 *
 *   Idle. An optional operation must enable something that is pending. Otherwise its successors in
 *   an order are also possible without it, and the shortest order does not contain it.
 *
 *   Picky. If an unknown compare-and-set leads to a value, an unknown write of the value is saved
 *   for later: the write can replace the compare-and-set anywhere, but not the other way round.
 *
 * The order decides between milliseconds and hours: a search that tries unknown operations last may
 * hang on a history that it would decide immediately by first trying the operations that unblock
 * the stuck one. No order is best for all histories; the search changes it when it restarts
 * (search.ts).
 *
 * Operations with the same effect have the same class (`rules.classOf`). Pending operations are in
 * three circular lists, or rings, linked by `next`: `changers` and `readers` for the required ones
 * that write and only read, and `optionals`. `rules.step` gives the state after an operation, or
 * -1 if it is illegal.
 */
import type { CallEffects } from '../effects.ts';
import type { Problem } from '../problem.ts';
import type { CompiledModel } from './rules.ts';
import type { JitWalk } from './walk.ts';

/** The orders in which candidates are tried. */
export const orders = ['helpers first', 'unknown first', 'unknown before others'] as const;
export type Order = (typeof orders)[number];

/**
 * For each order, the ranks of four kinds of candidate, lowest first: a required helper, an
 * optional helper, any other required operation, and any other optional one.
 */
const ranks: Readonly<Record<Order, readonly [number, number, number, number]>> = {
  'helpers first': [0, 1, 2, 3],
  'unknown first': [2, 0, 3, 1],
  'unknown before others': [0, 1, 3, 2],
};

export interface CandidateFinder {
  /** Writes the candidates into `list` starting at `first`, and returns the end position. */
  collect(list: number[], first: number, order: Order): number;
}

/** Finds candidates for a walk of this problem. `returnOf` has the position of each return. */
export function candidateFinder(
  problem: Problem,
  rules: CompiledModel,
  walk: JitWalk,
  returnOf: Int32Array,
): CandidateFinder {
  const { events } = problem;
  const { pending } = walk;
  const firstOfClass = clearableMap(rules.classes);
  const enables = rules.effects
    ? enablesValue(rules.effects, walk)
    : enablesStep(rules, walk, problem.required);
  /** By candidate: its rank. Equal ranks keep the order of insertion. */
  const rankOf = new Int32Array(problem.size);

  /** For each class, the pending required operation that returns first. */
  function findFirsts(): void {
    const { next, changers } = pending;
    firstOfClass.clear();
    for (let each = next[changers]!; each !== changers; each = next[each]!) {
      const known = firstOfClass.get(rules.classOf[each]!);
      if (known < 0 || returnOf[each]! < returnOf[known]!)
        firstOfClass.set(rules.classOf[each]!, each);
    }
  }

  return {
    collect(list, first, order) {
      const { next, changers, optionals } = pending;
      const [helper, unknownHelper, other, unknownOther] = ranks[order];
      const state = walk.state();
      const stuck = ~events[walk.position()]!;
      const isStuckLegal = rules.step(state, stuck) >= 0;
      const isHelp = (after: number) => !isStuckLegal && rules.step(after, stuck) >= 0;
      let end = first;
      if (isStuckLegal) end = insert(list, first, end, stuck, blockedRank);
      findFirsts();
      // Required candidates: one for each class. Non-helpers are ranked by their returns.
      for (let each = next[changers]!; each !== changers; each = next[each]!) {
        if (each === stuck || firstOfClass.get(rules.classOf[each]!) !== each) continue;
        // Stepping a model without effects is deferred if no helper is needed.
        const after = isStuckLegal && !rules.effects ? state : rules.step(state, each);
        if (after < 0) continue;
        const rank = isHelp(after) ? rankAt(helper) : rankAt(other) + returnOf[each]!;
        end = insert(list, first, end, each, rank);
      }
      // Optional candidates, pruned by the three rules above.
      if (next[optionals] !== optionals) enables.scanPending();
      for (let each = next[optionals]!; each !== optionals; each = next[each]!) {
        if (firstOfClass.get(rules.classOf[each]!) >= 0) continue;
        const after = rules.step(state, each);
        if (after < 0 || after === state || !enables.by(each, after)) continue;
        end = insert(list, first, end, each, rankAt(isHelp(after) ? unknownHelper : unknownOther));
      }
      return end;
    },
  };

  /** The start of each kind's ranks; each kind has room for one rank per event. */
  function rankAt(kind: number): number {
    return kind * events.length;
  }

  /** Inserts a candidate into the sorted range from `first` to `end`, and returns the new end. */
  function insert(list: number[], first: number, end: number, each: number, rank: number): number {
    rankOf[each] = rank;
    let slot = end;
    for (; slot > first && rankOf[list[slot - 1]!]! > rank; slot--) list[slot] = list[slot - 1]!;
    list[slot] = each;
    return end + 1;
  }
}

/** The blocked operation is tried before all others. */
const blockedRank = -1;

/** A map from class to number, -1 by default, that `clear` resets in constant time. */
function clearableMap(classes: number) {
  const first = new Int32Array(classes);
  const stamp = new Int32Array(classes);
  let now = 0;
  return {
    clear: () => void now++,
    get: (index: number): number => (stamp[index] === now ? first[index]! : -1),
    set(index: number, value: number): void {
      first[index] = value;
      stamp[index] = now;
    },
  };
}

/** Decides whether an optional operation is worth trying (the rules Idle and Picky above). */
interface Enables {
  /** Examines the operations that are pending now. Must be called before `by`. */
  scanPending(): void;
  /** Whether an optional operation that leads to `after` enables something that is pending. */
  by(operation: number, after: number): boolean;
}

/**
 * For models with effects: the operation must write a value that a pending one needs, or a pending
 * one must forbid the current value.
 */
function enablesValue({ needs, forbids, leaves, values }: CallEffects, walk: JitWalk): Enables {
  const { pending } = walk;
  const needed = clearableMap(values);
  /** Values that a pending compare-and-set can produce from the current one. */
  const reached = clearableMap(values);
  let anyForbidden = false;
  const scanRing = (ring: number): void => {
    for (let each = pending.next[ring]!; each !== ring; each = pending.next[each]!) {
      const value = needs[each]!;
      if (value >= 0) needed.set(value, 1);
      if (value === walk.state() && leaves[each]! >= 0) reached.set(leaves[each]!, 1);
      if (forbids[each] === walk.state()) anyForbidden = true;
    }
  };
  return {
    scanPending() {
      needed.clear();
      reached.clear();
      anyForbidden = false;
      scanRing(pending.changers);
      scanRing(pending.readers);
      scanRing(pending.optionals);
    },
    by(operation, after) {
      // The rule Picky: an unconditional write is saved if a compare-and-set leads to its value.
      if (needs[operation]! < 0 && reached.get(after) >= 0) return false;
      return anyForbidden || needed.get(after) >= 0;
    },
  };
}

/** Without effects: the operation must change the outcome of a pending one. */
function enablesStep(rules: CompiledModel, walk: JitWalk, required: number): Enables {
  const { pending } = walk;
  const changesOutcomeIn = (ring: number, operation: number, after: number): boolean => {
    for (let each = pending.next[ring]!; each !== ring; each = pending.next[each]!) {
      if (each === operation) continue;
      const outcomeAfter = rules.step(after, each);
      const outcomeNow = rules.step(walk.state(), each);
      if (
        ring === pending.readers ? outcomeAfter >= 0 && outcomeNow < 0 : outcomeAfter !== outcomeNow
      )
        return true;
    }
    return false;
  };
  return {
    scanPending() {},
    by: (operation, after) =>
      required > 0 &&
      (changesOutcomeIn(pending.readers, operation, after) ||
        changesOutcomeIn(pending.changers, operation, after) ||
        changesOutcomeIn(pending.optionals, operation, after)),
  };
}
