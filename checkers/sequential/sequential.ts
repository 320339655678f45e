/**
 * The `sequential` checker: all operations fit one order that keeps each process's own order and
 * explains every result (Lamport 1979). Real time does not count.
 *
 * Deciding this takes exponential time in general (Gibbons & Korach 1997), so the checker works in
 * stages. A violation of causality is invalid, and so is an operation that must precede itself
 * (`saturation.ts`). Otherwise the checker searches for an order that respects all known orderings.
 * Values are unique per key, so a version must not be overwritten while it has pending readers,
 * which leaves few choices. If the search reaches its limit the verdict is unknown. All keys are
 * checked together: registers that are sequential separately may not be so together.
 */
import assert from 'node:assert/strict';
import type { Operation } from '../../src/core/history/operation.ts';
import { judgeCausally } from '../causal/causal.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation } from '../claims/findings.ts';
import { atomOption, type RawCheckerOptions, readCheckerOptions } from '../claims/options.ts';
import { BudgetEnded, type Meter } from '../meter.ts';
import { counted } from '../claims/shown.ts';
import type { Atom } from '../linearizability/models/values.ts';
import { registerFunctions, registersOf, type RegisterStep } from '../registers/registers.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { saturatedOrderOf } from './saturation.ts';
import { searchOrder } from './search.ts';
import { isSequentialOrder } from './witness.ts';

/** `initial`: the initial value of every register; null if absent. */
export function sequentialFrom(options: RawCheckerOptions): Claim {
  const { initial = null } = readCheckerOptions('sequential', options, { initial: atomOption });
  return {
    name: 'sequential',
    description:
      'all operations fit one order that keeps the order of each process and explains every result',
    reads: registerFunctions,
    objects: 'together',
    judge: (operations, meter) => judge(operations, initial, meter),
    held: ({ operationsOrdered = 0 }) => `${counted(operationsOrdered, 'operation')} fit one order`,
  };
}

function judge(operations: readonly Operation[], initial: Atom, meter: Meter): ClaimJudgement {
  const { findings, figures, vacuous } = judgeCausally(operations, initial, meter);
  if (findings.length > 0 || vacuous !== undefined)
    return { findings, figures, ...(vacuous === undefined ? {} : { vacuous }) };
  const { steps, ambiguous } = registersOf(operations, initial);
  if (ambiguous.size > 0)
    return {
      findings,
      figures,
      vacuous: 'a value was written twice, so reads cannot be matched to writes',
    };
  const order = saturatedOrderOf(steps, meter);
  if (order.kind === 'cycle')
    return { findings: [...findings, cycleFinding(order.steps)], figures };
  const outcome = searchOrder(steps, initial, order, meter);
  const counts = { ...figures, operationsOrdered: outcome.furthest };
  if (outcome.kind === 'found') {
    assert(
      isSequentialOrder(outcome.witness, steps, initial),
      'the order that was found is invalid',
    );
    return { findings, figures: counts };
  }
  if (outcome.kind === 'cut-off') throw new BudgetEnded();
  const stuck = outcome.stuck.map(({ operation }) => operation);
  const description = `no order of ${steps.length} operations explains all results: after ${outcome.furthest} of them each client waits for another`;
  return { findings: [violation('not-sequential', description, stuck)], figures: counts };
}

function cycleFinding(steps: readonly RegisterStep[]): Finding {
  const clients = steps.map(({ operation }) => operation.process).join(', ');
  return violation(
    'not-sequential',
    `no order explains all results: ${steps.length} operations would each have to come before the others, of clients ${clients}`,
    steps.map(({ operation }) => operation),
  );
}
