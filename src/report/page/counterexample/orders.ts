/**
 * Queries on the orders of a counterexample. An order is a partial linearization: a legal sequence
 * of operations that cannot be extended. `order` is an index in `partials`, and `place` is an index
 * in `operations`.
 */
import type { DrawnCounterexample } from '../../evidence-model.ts';

/**
 * An operation's role in an order. `ordered`: it is in the order. `blocked`: the order cannot
 * continue past its return. `stuck`: it had started too but is not in the order. `outside`: it had
 * not started, or is not involved.
 */
export type OrderRole = 'ordered' | 'blocked' | 'stuck' | 'outside';

/**
 * The index of the operation that blocks the order. Without orders, it is the operation that blocks
 * the whole counterexample.
 */
export const blockingOperation = (
  { partials, blocked }: DrawnCounterexample,
  order: number,
): number => partials[order]?.stuck[0]?.place ?? blocked;

/** The role of each operation in the order. */
export function rolesInOrder(counterexample: DrawnCounterexample, order: number): OrderRole[] {
  const { operations, partials } = counterexample;
  const roles = operations.map((): OrderRole => 'outside');
  for (const { place } of partials[order]?.steps ?? []) roles[place] = 'ordered';
  for (const { place } of partials[order]?.stuck ?? []) roles[place] = 'stuck';
  roles[blockingOperation(counterexample, order)] = 'blocked';
  return roles;
}

/**
 * The longest order that contains the operation, preferably the one at `chosen`; undefined if none
 * does.
 */
export function longestOrderWith(
  { partials }: DrawnCounterexample,
  index: number,
  chosen: number,
): number | undefined {
  const contains = (order: number) =>
    partials[order]?.steps.some((step) => step.place === index) ?? false;
  if (contains(chosen)) return chosen;
  const length = (order: number) => partials[order]!.steps.at(-1)!.number;
  return [...partials.keys()].filter(contains).toSorted((a, b) => length(b) - length(a))[0];
}

/**
 * All operations in keyboard navigation order: the steps of the order, then the operations that
 * cannot follow it, then the others.
 */
export function navigationOrder(counterexample: DrawnCounterexample, order: number): number[] {
  const { steps = [], stuck = [] } = counterexample.partials[order] ?? {};
  const first = [...steps, ...stuck].map(({ place }) => place);
  return [...new Set([...first, ...counterexample.operations.keys()])];
}
