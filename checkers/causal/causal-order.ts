/**
 * Computes the causal order of steps (register reads and writes) as vector clocks. A step's clock
 * says how many steps of each session precede it, including itself.
 *
 * The n-th step of a session (from 0) precedes another step whose clock counts more than n for that
 * session. Clocks take steps × sessions of memory, and a retired process is a separate session.
 */
import type { Meter } from '../meter.ts';
import { versionNameOf, type RegisterStep } from '../registers/registers.ts';

/** The position of a step in its session, which is the sequence of one process's steps. */
export interface SessionPosition {
  readonly session: number;
  /** Counted from 0. */
  readonly nth: number;
}

export interface CausalOrder {
  readonly kind: 'order';
  positionOf(step: RegisterStep): SessionPosition;
  /** Whether the first precedes the second, or is the same step. */
  isBefore(first: RegisterStep, second: RegisterStep): boolean;
  /** How many steps of a session precede it, including itself. */
  seenBy(step: RegisterStep, session: number): number;
  /** The step that wrote what the step observed; undefined for an initial value. */
  sourceOf(step: RegisterStep): RegisterStep | undefined;
}

/** Each step is caused by the next one, and the last one by the first. */
export interface CausalCycle {
  readonly kind: 'cycle';
  readonly steps: readonly RegisterStep[];
}

/**
 * Returns the causal order, or a cycle if there is one. `steps` must be sorted by invocation.
 * `extraCauses` returns causes of a step other than its predecessor and the write that it read.
 */
export function causalOrderOf(
  steps: readonly RegisterStep[],
  meter: Meter,
  extraCauses: (step: RegisterStep) => readonly RegisterStep[] = () => [],
): CausalOrder | CausalCycle {
  const { positions, sessions } = positionsOf(steps);
  const writers = new Map<string, RegisterStep>();
  for (const step of steps)
    if (step.written !== undefined) writers.set(versionNameOf(step.key, step.written), step);
  const sourceOf = ({ key, observed }: RegisterStep) =>
    observed === undefined ? undefined : writers.get(versionNameOf(key, observed));
  const causesOf = (step: RegisterStep) =>
    [step.follows, sourceOf(step), ...extraCauses(step)].filter((each) => each !== undefined);
  const sorted = causesFirst(steps, causesOf);
  if (sorted.kind === 'cycle') return sorted;
  // Throws if the clocks would exceed the check's memory budget. `step` does the same for time.
  meter.room(steps.length * sessions * Int32Array.BYTES_PER_ELEMENT);
  const clocks = new Map<RegisterStep, Int32Array>();
  for (const step of sorted.steps) {
    const clock = new Int32Array(sessions);
    for (const cause of causesOf(step)) {
      meter.step();
      mergeClock(clock, clocks.get(cause)!);
    }
    const { session, nth } = positions.get(step)!;
    clock[session] = nth + 1;
    clocks.set(step, clock);
  }
  const seenBy = (step: RegisterStep, session: number) => clocks.get(step)![session]!;
  return {
    kind: 'order',
    positionOf: (step) => positions.get(step)!,
    isBefore: (first, second) => {
      const { session, nth } = positions.get(first)!;
      return seenBy(second, session) > nth;
    },
    seenBy,
    sourceOf,
  };
}

function positionsOf(steps: readonly RegisterStep[]) {
  const counts: number[] = [];
  const positions = new Map<RegisterStep, SessionPosition>();
  for (const step of steps) {
    const nth = counts[step.session] ?? 0;
    counts[step.session] = nth + 1;
    positions.set(step, { session: step.session, nth });
  }
  return { positions, sessions: counts.length };
}

function mergeClock(clock: Int32Array, other: Int32Array): void {
  for (let i = 0; i < clock.length; i++) if (other[i]! > clock[i]!) clock[i] = other[i]!;
}

type Sorted = { readonly kind: 'sorted'; readonly steps: readonly RegisterStep[] } | CausalCycle;

/** Sorts topologically. It does not recurse, because a chain can be as long as the history. */
function causesFirst(
  steps: readonly RegisterStep[],
  causesOf: (step: RegisterStep) => readonly RegisterStep[],
): Sorted {
  const sorted = new Set<RegisterStep>();
  for (const start of steps) {
    if (sorted.has(start)) continue;
    const causesOnStack = new Map<RegisterStep, readonly RegisterStep[]>([
      [start, causesOf(start)],
    ]);
    const stack = [start];
    for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
      const next = causesOnStack.get(top)!.find((cause) => !sorted.has(cause));
      if (next === undefined) {
        sorted.add(top);
        causesOnStack.delete(top);
        stack.pop();
      } else if (causesOnStack.has(next)) {
        return { kind: 'cycle', steps: stack.slice(stack.indexOf(next)) };
      } else {
        causesOnStack.set(next, causesOf(next));
        stack.push(next);
      }
    }
  }
  return { kind: 'sorted', steps: [...sorted] };
}
