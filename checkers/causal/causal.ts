/**
 * The `causal` checker: no process sees an effect without its cause.
 *
 * The causal order is the transitive closure of two rules: a process's operations are ordered, and
 * a write precedes every read that returned it. A read must not return a version if that order has
 * a later write of the same key between the version and the read. Nor may the order contain a
 * cycle.
 *
 *   process 0: write x 1, write x 2, write y 3
 *   process 1: read y 3, read x 1      <- y's 3 came after x's 2, which came after x's 1
 *
 * This is causal consistency in its weakest form: replicas may disagree permanently on the order
 * of concurrent writes. Source: Bouajjani, Enea, Guerraoui, Hamza, POPL 2017, the bad patterns of
 * CC.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { atomOption, type RawCheckerOptions, readCheckerOptions } from '../claims/options.ts';
import { extendWithinBudget, type Meter } from '../meter.ts';
import { counted } from '../claims/shown.ts';
import type { Atom } from '../linearizability/models/values.ts';
import { noWriteToRead } from '../claims/vacuity.ts';
import { observesWrites, registerFunctions, registersOf } from '../registers/registers.ts';
import { causalOrderOf } from './causal-order.ts';
import { causalCycleFinding, staleFindings } from './violations.ts';

/** `initial`: the initial value of every register; null if absent. */
export function causalFrom(options: RawCheckerOptions): Claim {
  const { initial = null } = readCheckerOptions('causal', options, { initial: atomOption });
  return {
    name: 'causal',
    description: 'no process sees an effect without its cause',
    reads: registerFunctions,
    objects: 'together',
    judge: (operations, meter) => judgeCausally(operations, initial, meter),
    held: ({ observations = 0 }) => `${counted(observations, 'observation')} respect causes`,
  };
}

/** Checks registers with the initial value `initial`, all together. */
export function judgeCausally(
  operations: readonly Operation[],
  initial: Atom,
  meter: Meter,
): ClaimJudgement {
  // A step is one read or write. A key is ambiguous if a value was written to it twice. `findings`
  // has the violations that need no causal order.
  const { steps, findings, ambiguous } = registersOf(operations, initial);
  const observations = steps.filter(({ observed }) => observed !== undefined).length;
  const figures = { observations, keysAmbiguous: ambiguous.size };
  if (observations === 0) {
    const vacuous =
      ambiguous.size > 0
        ? 'every key has a value that was written twice, so reads cannot be matched to writes'
        : 'no read succeeded';
    return { findings, figures, vacuous };
  }
  if (!observesWrites(steps)) return { findings, figures, vacuous: noWriteToRead };
  // If the budget of time or memory runs out here, the findings so far are still reported.
  const all = extendWithinBudget(findings, () => {
    const order = causalOrderOf(steps, meter);
    return order.kind === 'cycle'
      ? [causalCycleFinding(order.steps)]
      : staleFindings(steps, order, meter);
  });
  return { findings: all, figures };
}
