/**
 * Searches for a sequential order of steps (the reads and writes of registers). A session is the
 * sequence of one process's steps. A state of the search is the position in each session. The
 * search is depth first, and remembers the states that it has visited.
 *
 * Reads of the current value are applied immediately, because they change nothing. A write must
 * wait until all readers of the version that it overwrites have been applied, because unique values
 * never come back.
 */
import type { CausalOrder } from '../causal/causal-order.ts';
import type { Meter } from '../meter.ts';
import type { Atom } from '../linearizability/models/values.ts';
import { versionNameOf, type ObjectKey, type RegisterStep } from '../registers/registers.ts';

/** `furthest` is the most steps that were ordered in any state. `witness` is the complete order. */
export type OrderOutcome =
  | { readonly kind: 'found'; readonly furthest: number; readonly witness: readonly RegisterStep[] }
  /** The limit on visited positions was reached. */
  | { readonly kind: 'cut-off'; readonly furthest: number }
  /** `stuck`: the next step of each session at the position with the most ordered steps. */
  | { readonly kind: 'none'; readonly furthest: number; readonly stuck: readonly RegisterStep[] };

/** The search gives up after this many states, each of which takes a few hundred bytes to keep. */
const visitedMax = 200_000;

/**
 * The steps are in the order of their invocations, and every one must be ordered, after all its
 * predecessors in `order`. `initial` is the initial value of every register.
 */
export function searchOrder(
  steps: readonly RegisterStep[],
  initial: Atom,
  order: CausalOrder,
  meter: Meter,
): OrderOutcome {
  const state = new SearchState(steps, initial, order);
  const visited = new Set<string>();
  // The stack of the search. A frame has the steps still to try from its state, and in `mark` the
  // number of steps that were ordered before the choice that led to it.
  const frames: { readonly mark: number; readonly choices: RegisterStep[] }[] = [];
  let furthest = -1;
  let stuck: readonly RegisterStep[] = [];
  for (let mark = 0; ;) {
    state.takeReads();
    if (state.ordered > furthest) {
      furthest = state.ordered;
      stuck = state.next();
    }
    if (furthest === steps.length) return { kind: 'found', furthest, witness: state.taken() };
    const stateKey = state.key();
    const isNew = !visited.has(stateKey);
    visited.add(stateKey);
    if (visited.size > visitedMax) return { kind: 'cut-off', furthest };
    // A state that was visited before is a dead end, so it gets no choices.
    frames.push({ mark, choices: isNew ? state.next().filter((step) => state.allows(step)) : [] });
    // Take the next untried choice, undoing frames until one has some left.
    for (;;) {
      meter.step();
      const frame = frames.at(-1);
      if (frame === undefined) return { kind: 'none', furthest, stuck };
      const choice = frame.choices.pop();
      if (choice !== undefined) {
        mark = state.ordered;
        state.take(choice);
        break;
      }
      state.backTo(frame.mark);
      frames.pop();
    }
  }
}

/**
 * The position of each session, the value of each register, and the pending readers of each value.
 */
class SearchState {
  readonly #sessions: readonly (readonly RegisterStep[])[];
  readonly #positions: number[];
  readonly #initial: Atom;
  readonly #order: CausalOrder;
  readonly #values = new Map<ObjectKey, Atom>();
  /** For each value (by `versionNameOf`), how many steps that observe it are not ordered yet. */
  readonly #observers = new Map<string, number>();
  /** The order so far. `before` is the register's previous value, for undoing the step. */
  readonly #taken: { readonly step: RegisterStep; readonly before: Atom }[] = [];

  constructor(steps: readonly RegisterStep[], initial: Atom, order: CausalOrder) {
    this.#initial = initial;
    this.#order = order;
    const sessions: RegisterStep[][] = [];
    for (const step of steps) {
      (sessions[step.session] ??= []).push(step);
      this.#countObserver(step, 1);
    }
    this.#sessions = sessions;
    this.#positions = sessions.map(() => 0);
  }

  get ordered(): number {
    return this.#taken.length;
  }

  taken(): RegisterStep[] {
    return this.#taken.map(({ step }) => step);
  }

  /** The next step of each session that has one; the one that was invoked first is last. */
  next(): RegisterStep[] {
    return this.#sessions
      .flatMap((ofSession, i) => ofSession[this.#positions[i]!] ?? [])
      .toSorted((a, b) => b.operation.invokeIndex - a.operation.invokeIndex);
  }

  /** Whether the step can come next in the order. */
  allows(step: RegisterStep): boolean {
    const { key, observed, written } = step;
    if (!this.#hasAllPredecessors(step)) return false;
    const value = this.#valueOf(key);
    if (observed !== undefined && observed !== value) return false;
    // A write needs all readers of the current value to be done, except a compare-and-set itself.
    const selfCount = observed === undefined ? 0 : 1;
    return (
      written === undefined || (this.#observers.get(versionNameOf(key, value)) ?? 0) === selfCount
    );
  }

  take(step: RegisterStep): void {
    this.#taken.push({ step, before: this.#valueOf(step.key) });
    this.#positions[step.session]! += 1;
    this.#countObserver(step, -1);
    if (step.written !== undefined) this.#values.set(step.key, step.written);
  }

  /** Applies every read of a current value, until there is none left. */
  takeReads(): void {
    for (const [i, ofSession] of this.#sessions.entries())
      for (;;) {
        const step = ofSession[this.#positions[i]!];
        if (step === undefined || step.written !== undefined || !this.allows(step)) break;
        this.take(step);
      }
  }

  /** Undoes steps until only `mark` of them are ordered. */
  backTo(mark: number): void {
    while (this.#taken.length > mark) {
      const { step, before } = this.#taken.pop()!;
      this.#positions[step.session]! -= 1;
      this.#countObserver(step, 1);
      this.#values.set(step.key, before);
    }
  }

  /**
   * The memoisation key. The sessions' positions determine everything that can follow: a version
   * that still has pending readers must be the current one, because nothing may overwrite it, and
   * all other versions do not matter.
   */
  key(): string {
    return this.#positions.join();
  }

  #hasAllPredecessors(step: RegisterStep): boolean {
    return this.#positions.every(
      (position, session) =>
        session === step.session || this.#order.seenBy(step, session) <= position,
    );
  }

  #valueOf(key: ObjectKey): Atom {
    const value = this.#values.get(key);
    return value === undefined ? this.#initial : value;
  }

  #countObserver({ key, observed }: RegisterStep, change: 1 | -1): void {
    if (observed === undefined) return;
    const name = versionNameOf(key, observed);
    this.#observers.set(name, (this.#observers.get(name) ?? 0) + change);
  }
}
