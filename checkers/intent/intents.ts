/** Looks up the intent of an effect: what the team has declared, or else what dsp assumes. */
import { present } from '../../src/core/data/present.ts';
import type {
  EffectIntent,
  EffectIntents,
  NamedEffect,
  UnusedIntent,
} from '../../src/core/model/intent.ts';
import { nearest } from '../../src/core/text/nearest.ts';
import { assumedIntents, isConventional } from './conventions.ts';
import { intentKeyOf, holderOf, namesCovering } from './effect-names.ts';

/** The intents for the effects of one request. */
export class Intents {
  /** What the request does when nothing disturbs it. */
  readonly usual: readonly NamedEffect[];
  readonly #declared: ReadonlyMap<string, readonly EffectIntent[]>;
  /** A log that is all that a request writes is its purpose, so nothing is assumed of it. */
  readonly #mayAssume: boolean;

  constructor(declared: EffectIntents, usual: readonly NamedEffect[]) {
    this.usual = usual;
    this.#declared = new Map(
      Object.entries(declared).map(([name, intent]) => [intentKeyOf(name), [intent].flat()]),
    );
    this.#mayAssume = !usual.every(isConventional);
  }

  /** Empty if no declaration covers the effect. */
  declaredFor(effect: NamedEffect): readonly EffectIntent[] {
    if (this.#declared.size === 0) return [];
    const name = namesCovering(effect).find((each) => this.#declared.has(each));
    return name === undefined ? [] : this.#declared.get(name)!;
  }

  isAssumed(effect: NamedEffect): boolean {
    return this.#mayAssume && isConventional(effect) && this.declaredFor(effect).length === 0;
  }

  /** `required` holds only if it is declared, which is stricter than saying nothing. */
  is(effect: NamedEffect, intent: EffectIntent): boolean {
    return (this.isAssumed(effect) ? assumedIntents : this.declaredFor(effect)).includes(intent);
  }

  withoutOptional<T extends NamedEffect>(effects: readonly T[]): T[] {
    return effects.filter((effect) => !this.is(effect, 'optional'));
  }
}

/** The declarations that cover none of the `known` effects. */
export function unusedIntents(
  declared: EffectIntents,
  known: readonly NamedEffect[],
): UnusedIntent[] {
  const covering = new Set(known.flatMap(namesCovering));
  const roles = new Set(known.filter(({ kind }) => kind === 'role').map(holderOf));
  // Only a sweep sees the keys of queues, and only those that carry an action's id.
  const isOfQueue = (name: string): boolean => roles.has(holderOf({ kind: 'message', name }));
  const candidates = [...new Set(known.map(({ name }) => name))];
  return Object.keys(declared)
    .filter((name) => !covering.has(intentKeyOf(name)) && !isOfQueue(name))
    .map((name) => Object.assign({ name }, present({ nearest: nearest(name, candidates) })));
}
