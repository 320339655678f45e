/**
 * Independent objects, each with its own key, so that a long run consists of many short histories
 * that can be judged separately.
 *
 * Keys take turns: each operation uses the next key in a window of active keys. A key that has had
 * its share of operations is replaced by a new one. Nothing else decides the next key, neither
 * which thread is free nor how long an operation takes: otherwise the same seed would not give the
 * same operations. (Jepsen's `independent` binds a group of threads to each key instead, so its
 * keys advance at the speed of their threads.)
 */
import { harnessError } from '../errors.ts';
import type { Key } from '../history/entry.ts';
import type { Generator, GeneratorContext, Step } from '../seams/generator.ts';
import { limit } from './limit.ts';
import { done, operationStep, pending, replaceAt } from './step.ts';

export interface PerKeyOptions {
  /** The n-th key, counted from 0; undefined when there are no more. */
  readonly keys: (n: number) => Key | undefined;
  /** The number of keys that are active at a time. */
  readonly window: number;
  /** The maximum number of operations for one key. */
  readonly operationsMax: number;
  /** The generator of a key's operations. The key is added to them automatically. */
  readonly generator: (key: Key, n: number) => Generator;
}

/**
 * Runs a separate generator for each key, with `window` keys taking turns at a time. Done when all
 * keys are. If the next key has no operation yet, the generator waits for it.
 */
export function perKey(options: PerKeyOptions): Generator {
  if (!(options.window >= 1)) throw new RangeError(`a window of ${options.window} keys`);
  return turns(options, { slots: [], turn: 0, keysStarted: 0 });
}

interface Slot {
  readonly key: Key;
  readonly generator: Generator;
}

interface Turns {
  /** The active keys: as many as the window holds, or fewer at the end. */
  readonly slots: readonly Slot[];
  /** The slot of the next operation. */
  readonly turn: number;
  readonly keysStarted: number;
}

function turns(options: PerKeyOptions, state: Turns): Generator {
  const self: Generator = {
    step: (context) =>
      stepOf(options, state.slots.length === 0 ? fillWindow(options, state) : state, context),
    update(context, entry) {
      const { key } = entry;
      const index = key === undefined ? -1 : state.slots.findIndex((slot) => slot.key === key);
      if (index < 0) return self;
      const { generator } = state.slots[index]!;
      const next = generator.update(context, entry);
      if (next === generator) return self;
      return turns(options, {
        ...state,
        slots: replaceAt(state.slots, index, { key: key!, generator: next }),
      });
    },
  };
  return self;
}

function fillWindow(options: PerKeyOptions, { turn, keysStarted }: Turns): Turns {
  const slots: Slot[] = [];
  let started = keysStarted;
  for (; slots.length < options.window; started++) {
    const slot = freshSlot(options, started);
    if (slot === undefined) break;
    slots.push(slot);
  }
  return { slots, turn, keysStarted: started };
}

function freshSlot({ keys, operationsMax, generator }: PerKeyOptions, n: number): Slot | undefined {
  const key = keys(n);
  return key === undefined
    ? undefined
    : { key, generator: limit(operationsMax, generator(key, n)) };
}

/**
 * Steps the generator of the key whose turn it is. If that is done, the next new key takes its
 * slot, or the slot is removed when no keys are left, and the loop tries again.
 */
function stepOf(options: PerKeyOptions, state: Turns, context: GeneratorContext): Step {
  let { slots, keysStarted } = state;
  let turn = state.turn;
  let emptyKeys = 0;
  while (slots.length > 0) {
    const { key, generator } = slots[turn]!;
    const step = generator.step(context);
    if (step.kind !== 'done') {
      slots = replaceAt(slots, turn, { key, generator: step.next });
      if (step.kind === 'pending')
        return pending(turns(options, { slots, turn, keysStarted }), step.untilNs);
      const next = turns(options, { slots, turn: (turn + 1) % slots.length, keysStarted });
      return operationStep({ ...step.operation, key }, next);
    }
    const fresh = freshSlot(options, keysStarted);
    slots = fresh === undefined ? slots.toSpliced(turn, 1) : replaceAt(slots, turn, fresh);
    if (fresh !== undefined) keysStarted += 1;
    if (turn >= slots.length) turn = 0;
    if (++emptyKeys > emptyKeysMax)
      throw harnessError(`the generators of ${emptyKeysMax} keys in a row yield no operation`);
  }
  return done;
}

/** Without this limit, a generator that yields nothing for any key would never return. */
const emptyKeysMax = 10_000;
