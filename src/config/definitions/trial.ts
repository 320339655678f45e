/**
 * Builds the trial of a user's workload. A trial is one operation of each kind, which a client
 * performs before the load and after healing to see whether the system works. The definition may
 * list these operations; otherwise they are drawn from its `operation`.
 */
import { recoveryKey } from '../../../workloads/objects.ts';
import type { Key } from '../../core/history/entry.ts';
import { type Random, seededRandom } from '../../core/random.ts';
import type { TrialPhase, Workload } from '../../core/seams/workload.ts';
import { inOrder } from '../../core/generator/operations.ts';
import type { WorkloadOperation, WorkloadDefinition } from './define-workload.ts';

/**
 * How often `operation` is called at most, to discover or to find the kinds (values of `f`). This
 * is enough for a kind that makes up 2 % of the operations.
 */
const drawsMax = 400;
const kindsMax = 20;
/**
 * How many values of `n` one trial may use. `n` is the number that `operation` receives as a unique
 * value. The kind of the operation may depend on it, so several are tried.
 */
const numbersPerTrial = 20;
/** Without keys, `n` begins here, so that no operation equals one under load. */
export const unkeyedOffset = 1_000_000_000;

type Operations = Pick<WorkloadDefinition, 'operation' | 'trial' | 'keyed' | 'generator'>;

/** Returns the function that creates the operations of one trial. */
export function trialFrom(definition: Operations): NonNullable<Workload['trial']> {
  const { keyed = true } = definition;
  let kinds: readonly string[] | undefined;
  return ({ random }, unique, phase) => {
    // Each trial owns `unique` and `unique + 1`, so `unique / 2` selects a range of `n` of its own.
    const firstN = (unique * numbersPerTrial) / 2 + (keyed ? 0 : unkeyedOffset);
    const operations =
      definition.trial?.(random, firstN) ??
      oneOfEach(definition, (kinds ??= kindsOf(definition)), random, firstN);
    const key = keyOf(definition, phase);
    return inOrder(keyed ? operations.map((operation) => ({ ...operation, key })) : operations);
  };
}

/**
 * Chooses the trial's key. After healing it is `recoveryKey`, which is reserved for that purpose.
 *
 * The trial before the load (the warm-up) avoids that key, because a lock that it took there could
 * still be held long after its session has ended. It uses the load's first key, which every client
 * supports. If a custom generator chooses the keys, it uses one that the load is unlikely to reach.
 */
function keyOf(definition: Operations, phase: TrialPhase): Key {
  if (phase === 'recover') return recoveryKey;
  return definition.generator === undefined ? 0 : 1_000_000;
}

/** Discovers the workload's kinds of operations by sampling `operation` with a fixed seed. */
function kindsOf(definition: Operations): readonly string[] {
  const random = seededRandom('kinds');
  const drawn = Array.from({ length: drawsMax }, (_, n) =>
    definition.operation(random.fork(String(n)), n),
  );
  return [...new Set(drawn.map(({ f }) => f))].slice(0, kindsMax);
}

/** Draws one operation of each kind, in the order of `kinds`, each with a different `n`. */
function oneOfEach(
  definition: Operations,
  kinds: readonly string[],
  random: Random,
  firstN: number,
): readonly WorkloadOperation[] {
  const found = new Map<string, WorkloadOperation>();
  const usedNumbers = new Set<number>();
  for (let draw = 0; draw < drawsMax && !kinds.every((kind) => found.has(kind)); draw++) {
    const n = firstN + (draw % numbersPerTrial);
    if (usedNumbers.has(n)) continue;
    const operation = definition.operation(random.fork(String(draw)), n);
    if (found.has(operation.f)) continue;
    found.set(operation.f, operation);
    usedNumbers.add(n);
  }
  return [...found.values()].toSorted((a, b) => kinds.indexOf(a.f) - kinds.indexOf(b.f));
}
