/**
 * Derives weaker problems from a problem, such that a weaker one that is not linearizable proves
 * that the original is not either.
 *
 * There are two sound ways to weaken a problem. The first is to truncate the history after an
 * event: every prefix of a linearizable history is linearizable. The second is to ignore that an
 * operation returned, as if its response had been lost: a write may then take effect later or
 * never, and a read constrains nothing. Omitting a write altogether is not sound: `write 1; read →
 * 1` is linearizable and `read → 1` alone is not, but that proves nothing.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In `events`, an operation's
 * number stands for its call, and `~number` for its return. Required operations must take effect,
 * and have the lowest numbers. Optional ones have no return, and may take effect or not.
 */
import { effectsAt } from './effects.ts';
import { type Problem, problemWith } from './problem.ts';
import { twins } from './twins.ts';
import { usefulOperations } from './useful.ts';

/** A weaker problem, with the numbers of its operations in the original. */
export interface Relaxed {
  readonly problem: Problem;
  readonly origin: Int32Array;
}

/** The three levels of how much a weaker problem keeps of an operation. This one keeps nothing. */
export const gone = 0;
/** Keeps its call, but not its return. */
export const forgotten = 1;
/** Keeps its call and its return. */
export const kept = 2;

/** By operation, how much is kept; only required operations can be `kept`. */
export type Retention = Uint8Array;

/**
 * Keeps all operations that returned up to the event, and the calls of those that were still open.
 */
export function upTo(problem: Problem, lastEvent: number): Retention {
  const retention = new Uint8Array(problem.size);
  for (let position = 0; position <= lastEvent; position++) {
    const event = problem.events[position]!;
    if (event < 0) retention[~event] = kept;
    else retention[event] = retentionWithoutResult(problem, event);
  }
  return retention;
}

/** The retention that weakens nothing. */
export const everythingOf = ({ size, required }: Problem): Retention =>
  new Uint8Array(size).fill(kept, 0, required).fill(forgotten, required);

/** The retention of an operation whose result is ignored; a read-only one is omitted. */
export const retentionWithoutResult = (problem: Problem, operation: number): number =>
  problem.readOnly[operation] === 1 ? gone : forgotten;

/**
 * Builds the weaker problem. Its operations are renumbered, and optional ones that cannot help any
 * order are dropped.
 */
export function relax(problem: Problem, retention: Retention): Relaxed {
  const { model, readOnly } = problem;
  const { numbers, required } = remaining(problem, retention);
  const origin = usefulOperations(problem.effects, numbers, required);
  const effects = problem.effects && effectsAt(problem.effects, origin);
  return {
    origin,
    problem: problemWith({
      model,
      size: origin.length,
      required,
      readOnly: picked(readOnly, origin),
      effects,
      twin: twins(effects, required, origin.length),
      events: eventsOf(problem, origin, required),
      operations: () => elementsAt(problem.operations, origin),
      calls: () => elementsAt(problem.calls, origin),
    }),
  };
}

/** Required operations first, then optional ones, each in the order of their calls. */
function remaining({ events }: Problem, retention: Retention) {
  const numbers = new Int32Array(retention.length);
  let length = 0;
  const collect = (level: number): void => {
    for (let position = 0; position < events.length; position++)
      if (events[position]! >= 0 && retention[events[position]!] === level)
        numbers[length++] = events[position]!;
  };
  collect(kept);
  const required = length;
  collect(forgotten);
  return { numbers: numbers.subarray(0, length), required };
}

function elementsAt<T>(elements: readonly T[], numbers: Int32Array): T[] {
  const result: T[] = [];
  for (let i = 0; i < numbers.length; i++) result.push(elements[numbers[i]!]!);
  return result;
}

function picked(flags: Uint8Array, numbers: Int32Array): Uint8Array {
  const result = new Uint8Array(numbers.length);
  for (let i = 0; i < result.length; i++) result[i] = flags[numbers[i]!]!;
  return result;
}

function eventsOf({ events, size }: Problem, origin: Int32Array, required: number): Int32Array {
  const renumbered = new Int32Array(size).fill(-1);
  for (let number = 0; number < origin.length; number++) renumbered[origin[number]!] = number;
  const keptEvents = new Int32Array(origin.length + required);
  let length = 0;
  for (let position = 0; position < events.length; position++) {
    const event = events[position]!;
    const number = renumbered[event < 0 ? ~event : event]!;
    if (number < 0) continue;
    if (event >= 0) keptEvents[length++] = number;
    else if (number < required) keptEvents[length++] = ~number;
  }
  return keptEvents;
}
