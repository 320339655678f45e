/**
 * Generates the load of a workload of actions: which actions clients perform, on which keys, with
 * which ids. Now and then a burst starts several clients on one key at the same instant, because at
 * a modest rate random arrivals would hardly ever overlap.
 *
 * Ids stay small, because users store them as amounts and add them up. A trial performs every
 * action once, during the set-up and the recovery. Trials get the multiples of ten as ids, and the
 * load all other numbers, so that a shrunk load never collides with a trial.
 */
import type { Key } from '../../core/history/entry.ts';
import type { Random } from '../../core/random.ts';
import type { Generator, OperationSpec } from '../../core/seams/generator.ts';
import type { LoadVariation } from '../../core/seams/workload.ts';
import { inOrder } from '../../core/generator/operations.ts';
import { operationStep, pending } from '../../core/generator/step.ts';
import type { ActionsDefinition } from './define-actions.ts';

type Mix = Pick<ActionsDefinition, 'actions' | 'weights' | 'keys'>;

const burstShare = 0.12;
const burstSizeMax = 4;
/** The share of a burst that repeats its first action. The rest is for races of different ones. */
const sameActionShare = 0.7;
/** With `keys: 'fresh'`: how many keys are in use, and after how many actions one is replaced. */
const freshKeys = 3;
const actionsPerFreshKey = 6;
/** The load opens with a burst on each fixed key, for at most this many keys. */
const openingBurstsMax = 20;
/** The most keys that are prepared before the load. */
const firstKeysMax = 100;

export function actionLoad(mix: Mix, random: Random, variation?: LoadVariation): Generator {
  /**
   * `n` counts the operations so far, and `round` the single actions and bursts. `due` holds the
   * operations of the current burst that have not started.
   */
  const generatorFrom = (n: number, round: number, due: readonly OperationSpec[]): Generator => {
    let operations = due;
    const self: Generator = {
      step({ free }) {
        if (free.length === 0) return pending(self);
        if (operations.length === 0)
          operations = drawRound(mix, random.fork(String(round)), n, round, variation);
        const [first, ...rest] = operations;
        return operationStep(
          first!,
          generatorFrom(n + 1, rest.length === 0 ? round + 1 : round, rest),
        );
      },
      update: () => self,
    };
    return self;
  };
  return generatorFrom(0, 0, []);
}

/** Every action once, in the order of the definition and on one key, as a user would try them. */
export function actionTrial(mix: Mix, random: Random, ordinal: number): Generator {
  const names = weightedActions(mix);
  const key = mix.keys === 'fresh' ? 10 * (ordinal + 1) : fixedKey(mix, drawKeyIndex(mix, random));
  return inOrder(
    names.map((f, index) => ({ f, key, value: 10 * (ordinal * names.length + index + 1) })),
  );
}

/** The keys that are prepared before the load. With fresh keys, that of the first trial. */
export const firstKeys = (mix: Mix): readonly Key[] =>
  mix.keys === 'fresh'
    ? [10]
    : Array.from({ length: Math.min(keyCount(mix), firstKeysMax) }, (_, index) =>
        fixedKey(mix, index),
      );

export const weightedActions = (mix: Mix): string[] =>
  Object.keys(mix.actions).filter((name) => weightOf(mix, name) > 0);

/** The nth key that is not `used`. Fixed keys repeat when they run out. */
export function unusedKey(mix: Mix, n: number, used: readonly Key[]): Key {
  const isFresh = mix.keys === 'fresh';
  const length = Math.min(n + used.length + 1, isFresh ? Infinity : keyCount(mix));
  const all = Array.from({ length }, (_, index) =>
    isFresh ? loadNumber(index) : fixedKey(mix, index),
  );
  const unused = [...new Set(all).difference(new Set(used))];
  return unused[n % unused.length] ?? all[n % length]!;
}

/** Draws one action, or a burst of several on one key. */
function drawRound(
  mix: Mix,
  random: Random,
  n: number,
  round: number,
  variation: LoadVariation | undefined,
): readonly OperationSpec[] {
  const isOpening = mix.keys !== 'fresh' && round < Math.min(keyCount(mix), openingBurstsMax);
  const size = isOpening || random.chance(burstShare) ? random.integer(2, burstSizeMax) : 1;
  const drawn =
    mix.keys === 'fresh'
      ? freshKey(random, n, size > 1)
      : fixedKey(mix, isOpening ? round : drawKeyIndex(mix, random));
  const key = variation && mix.keys !== 'fresh' ? variation.replaceKey(drawn, size > 1) : drawn;
  const first = drawAction(mix, random);
  return Array.from({ length: size }, (_, index) => ({
    f: index === 0 || random.chance(sameActionShare) ? first : drawAction(mix, random),
    key,
    value: loadNumber(variation ? withGaps(n + index) : n + index),
    ...(index > 0 && { atOnce: true }),
  }));
}

/**
 * Draws from a window of `freshKeys` keys, which slides as the operation count `n` grows. Half of
 * the bursts take the still unused key just beyond it, to race a check with an insert.
 */
const freshKey = (random: Random, n: number, isBurst: boolean): number =>
  loadNumber(
    Math.floor(n / actionsPerFreshKey) +
      (isBurst && random.chance(0.5) ? freshKeys : random.integer(0, freshKeys - 1)),
  );

/** The nth number that is not a multiple of ten: 1 to 9, 11 to 19, … */
export const loadNumber = (n: number): number => n + Math.floor(n / 9) + 1;

/** Leaves out every fifth number, which tells ids from the serial numbers of a database. */
const withGaps = (n: number): number => n + Math.floor(n / 4);

const keyCount = ({ keys = 5 }: Mix): number => (typeof keys === 'number' ? keys : keys.length);
const drawKeyIndex = (mix: Mix, random: Random): number => random.integer(0, keyCount(mix) - 1);
const fixedKey = ({ keys }: Mix, index: number): Key =>
  typeof keys === 'object' ? keys[index]! : index + 1;

const weightOf = ({ weights = {} }: Mix, name: string): number =>
  (Object.hasOwn(weights, name) ? weights[name] : undefined) ?? 1;

/** Draws an action with a probability in proportion to its weight. */
function drawAction(mix: Mix, random: Random): string {
  const names = weightedActions(mix);
  let left = random.fraction() * names.reduce((sum, name) => sum + weightOf(mix, name), 0);
  return names.find((name) => (left -= weightOf(mix, name)) < 0) ?? names.at(-1)!;
}
