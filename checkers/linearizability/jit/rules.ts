/**
 * Compiles a problem's model to integers for the search: states are numbered, and a step from one
 * to the next is a table lookup.
 *
 * If every call declares its effect (the state that it needs, forbids and leaves), the object is a
 * kind of register: states are values, and the search can count which operations still need or
 * write a value (values.ts). Any other model is stepped once for each state and class of calls, and
 * the result is cached.
 */
import { usageError } from '../../../src/core/errors.ts';
import type { CallEffects } from '../effects.ts';
import type { Model } from '../model.ts';
import type { Problem } from '../problem.ts';
import { stateTable } from '../state-table.ts';
import { transitions, untried } from './transitions.ts';

export interface CompiledModel {
  /** Operations of one class have the same effect in every state. */
  readonly classOf: Int32Array;
  readonly classes: number;
  /** The state after an operation; -1 if it is illegal. State 0 is the initial one. */
  step(state: number, operation: number): number;
  /**
   * False only if an operation is legal neither in this state nor in any state reachable from it
   * without a reset.
   */
  canReach(state: number, operation: number): boolean;
  /** Whether `operation` may make the result of `target` reachable from this state. */
  resets(state: number, operation: number, target: number): boolean;
  /**
   * False only if `operation` is on no path from this state to the result of `target`, unless
   * something resets the state.
   */
  leadsTo(state: number, operation: number, target: number): boolean;
  /** An estimate of the states' memory. */
  bytes(): number;
  readonly effects: CallEffects | undefined;
}

/** Uses effects if all calls have them, otherwise the model's steps. */
export function compileModel(problem: Problem): CompiledModel {
  const { effects } = problem;
  return effects === undefined || effects.anyUndeclared
    ? steppedRules(problem)
    : effectRules(effects);
}

function effectRules(effects: CallEffects): CompiledModel {
  const { needs, forbids, leaves, values } = effects;
  const numbers = new Map<number, number>();
  const classOf = new Int32Array(needs.length);
  for (let number = 0; number < needs.length; number++) {
    // Operations with equal effects share a class. The three values are packed into one key, as
    // digits of base `values + 1`, because each may also be -1.
    const radix = values + 1;
    const packed = ((forbids[number]! + 1) * radix + needs[number]! + 1) * radix + leaves[number]!;
    // If the key is too large to be exact, the operation gets its own class, which is always
    // correct.
    const key = Number.isSafeInteger(packed) ? packed : -2 - number;
    const known = numbers.get(key);
    if (known === undefined) numbers.set(key, numbers.size);
    classOf[number] = known ?? numbers.size - 1;
  }
  return {
    classOf,
    classes: numbers.size,
    effects,
    canReach: () => true,
    resets: () => false,
    leadsTo: () => true,
    bytes: () => 0,
    step(state, operation) {
      const needed = needs[operation]!;
      if ((needed >= 0 && needed !== state) || forbids[operation] === state) return -1;
      const left = leaves[operation]!;
      return left >= 0 ? left : state;
    },
  };
}

/** Rules that call the model's `step`, and cache each result by state and class. */
function steppedRules({ model, calls, readOnly }: Problem): CompiledModel {
  const { classOf, classes } = classesOf(model, calls, readOnly);
  const states = stateTable(model);
  const cache = transitions();
  const tryStep = (state: number, operation: number): number => {
    const after = states.step(state, calls[operation]);
    if (readOnly[operation] === 1 && after >= 0 && after !== state)
      throw usageError(
        `the model ${model.name} marks an operation read-only that changes the state`,
      );
    cache.note(state, classOf[operation]!, after);
    return after;
  };
  return {
    classOf,
    classes,
    effects: undefined,
    canReach: (state, operation) =>
      model.canReach?.(states.stateOf(state), calls[operation]) !== false,
    resets: (state, operation, target) =>
      model.resets?.(calls[operation], states.stateOf(state), calls[target]) === true,
    leadsTo: (state, operation, target) =>
      model.leadsTo?.(calls[operation], states.stateOf(state), calls[target]) !== false,
    bytes: () => states.bytes() + cache.bytes(),
    step(state, operation) {
      const after = cache.get(state, classOf[operation]!);
      return after === untried ? tryStep(state, operation) : after;
    },
  };
}

/**
 * Groups the calls into classes: those with the same name (`model.nameCall`) are one class, and a
 * call without a name is a class of its own. So is a read-only call. The search never chooses among
 * those, and its name could be as long as everything that it read.
 */
function classesOf(model: Model, calls: readonly unknown[], readOnly: Uint8Array) {
  const numbers = new Map<unknown, number>();
  const classOf = new Int32Array(calls.length);
  let classes = 0;
  for (let number = 0; number < calls.length; number++) {
    const call = calls[number];
    const name = readOnly[number] === 1 ? undefined : (model.nameCall?.(call) ?? call);
    const known = name === undefined ? undefined : numbers.get(name);
    classOf[number] = known ?? classes++;
    if (name !== undefined && known === undefined) numbers.set(name, classOf[number]!);
  }
  return { classOf, classes };
}
