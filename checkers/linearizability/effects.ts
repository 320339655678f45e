/**
 * Encodes the effects of a problem's calls as integers: the state that each call needs, forbids and
 * leaves. The model is asked only once, and weakened problems reuse a subset.
 */
import type { Model } from './model.ts';

/** For each operation, the number of a value, or `nothing`. Read-only operations leave nothing. */
export interface CallEffects {
  readonly needs: Int32Array;
  readonly forbids: Int32Array;
  readonly leaves: Int32Array;
  /** The number of values; 0 is the initial one. */
  readonly values: number;
  /** 1 for a call whose effect the model does not declare, so it may have any. */
  readonly undeclared: Uint8Array;
  /** Whether there is such a call. */
  readonly anyUndeclared: boolean;
}

export const noState = -1;

/** Undefined for models without effects, or with their own equality of states. */
export function callEffectsOf(
  model: Model,
  calls: readonly unknown[],
  readOnly: Uint8Array,
): CallEffects | undefined {
  if (model.effect === undefined || model.equal !== undefined) return undefined;
  const numbers = new Map<unknown, number>([[model.initial, 0]]);
  const numberOf = (value: unknown): number => {
    const known = numbers.get(value);
    if (known === undefined) numbers.set(value, numbers.size);
    return known ?? numbers.size - 1;
  };
  const effects = noEffects(calls.length);
  for (let number = 0; number < calls.length; number++) {
    const effect = model.effect(calls[number]);
    if (effect === undefined) {
      effects.undeclared[number] = 1;
      effects.anyUndeclared = true;
      continue;
    }
    if ('needs' in effect) effects.needs[number] = numberOf(effect.needs);
    if ('forbids' in effect) effects.forbids[number] = numberOf(effect.forbids);
    if ('leaves' in effect && readOnly[number] === 0)
      effects.leaves[number] = numberOf(effect.leaves);
  }
  effects.values = numbers.size;
  return effects;
}

const noEffects = (length: number) => ({
  needs: new Int32Array(length).fill(noState),
  forbids: new Int32Array(length).fill(noState),
  leaves: new Int32Array(length).fill(noState),
  undeclared: new Uint8Array(length),
  values: 0,
  anyUndeclared: false,
});

/** The effects of the operations with these numbers, in this order. */
export function effectsAt(effects: CallEffects, numbers: Int32Array): CallEffects {
  const picked = noEffects(numbers.length);
  picked.values = effects.values;
  for (let i = 0; i < numbers.length; i++) {
    const number = numbers[i]!;
    picked.needs[i] = effects.needs[number]!;
    picked.forbids[i] = effects.forbids[number]!;
    picked.leaves[i] = effects.leaves[number]!;
    picked.undeclared[i] = effects.undeclared[number]!;
    if (effects.undeclared[number] === 1) picked.anyUndeclared = true;
  }
  return picked;
}
