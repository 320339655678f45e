/**
 * Completes a custom model with defaults, and verifies its hints.
 *
 * `step` is the definition. All other functions only make the search faster, but a bug in one would
 * make verdicts wrong. So each effect is compared with the step; every order that is found is
 * checked by the step (witness.ts, parts.ts); and every violation by a model with `canReach` or
 * `nameCall` is proven by an engine that ignores both (counterexample.ts).
 *
 * Two bugs are not detected. One is a `partition` of operations that are not independent. The other
 * is an effect that is wrong only in a state that it does not name, because both engines use
 * effects to leave out unknown operations.
 */
import { inspect } from 'node:util';
import { type Described, refuseSays } from '../../src/core/model/described.ts';
import { usageError } from '../../src/core/errors.ts';
import { type Effect, illegal, type Model } from './model.ts';
import { outcomeSuffix } from './models/values.ts';

type Words = 'describeCall' | 'describeState';

/** A user's model; optional fields only make the search faster. */
export type OwnModel<State = unknown, Call = unknown> = Omit<
  Model<State, Call>,
  Words | 'description' | 'isOwn'
> &
  Partial<Pick<Model<State, Call>, Words>> &
  Described;

/** Throws a `usage` error, immediately or later, for a model that contradicts itself. */
export function ownModel(model: OwnModel): Model {
  refuseSays(model.name, 'model', model);
  const descriptions: Pick<Model, Words | 'description'> = {
    description: model.description ?? 'a custom model',
    describeCall: (call, outcome) =>
      model.describeCall?.(call, outcome) ?? `${shown(call)}${outcomeSuffix(outcome)}`,
    describeState: (state) => model.describeState?.(state) ?? shown(state),
  };
  const effect =
    model.effect && ((call: unknown) => verifiedEffect(model, call, model.effect?.(call)));
  // Inherits from the model, which may be an instance of a class.
  return Object.assign(
    Object.create(model) as Model,
    descriptions,
    { isOwn: true },
    effect && { effect },
  );
}

const shown = (value: unknown): string => inspect(value, { breakLength: Infinity, depth: 4 });

/** The effect, after checking that the step agrees with it in the states that it names. */
function verifiedEffect(
  model: OwnModel,
  call: unknown,
  effect: Effect<unknown> | undefined,
): Effect<unknown> | undefined {
  if (effect === undefined) return undefined;
  if (model.readOnly?.(call) === true && !changesNothing(effect))
    throw usageError(`the model ${model.name} marks an operation read-only that changes the state`);
  for (const state of [model.initial, ...Object.values(effect)]) {
    const declared = applyEffect(state, effect);
    const reached = model.step(state, call);
    if (!isSame(declared, reached))
      throw usageError(
        `the model ${model.name} declares the effect ${shown(effect)} for ${shown(call)}, but its step differs in the state ${shown(state)}`,
      );
  }
  return effect;
}

/** Whether it changes no state in which it is legal. */
const changesNothing = (effect: Effect<unknown>): boolean =>
  !('leaves' in effect) || ('needs' in effect && isSame(effect.needs, effect.leaves));

function applyEffect(state: unknown, effect: Effect<unknown>): unknown {
  if ('needs' in effect && !isSame(effect.needs, state)) return illegal;
  if ('forbids' in effect && isSame(effect.forbids, state)) return illegal;
  return 'leaves' in effect ? effect.leaves : state;
}

/** SameValueZero, as a `Map` compares its keys: like `===`, but NaN equals itself. */
const isSame = (a: unknown, b: unknown): boolean => a === b || (a !== a && b !== b);
