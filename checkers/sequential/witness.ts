/**
 * Verifies a sequential order against the definition, independently of the search that found it.
 */
import type { Atom } from '../linearizability/models/values.ts';
import type { ObjectKey, RegisterStep } from '../registers/registers.ts';

/**
 * Whether `order` has all the `steps` (reads and writes), each once and after the one that it
 * follows, and explains all observations of registers with the initial value `initial`.
 */
export function isSequentialOrder(
  order: readonly RegisterStep[],
  steps: readonly RegisterStep[],
  initial: Atom,
): boolean {
  const taken = new Set<RegisterStep>();
  const values = new Map<ObjectKey, Atom>();
  // Applies the step to the registers, and returns whether it was allowed at this point.
  const applyStep = (step: RegisterStep): boolean => {
    const { key, follows, observed, written } = step;
    const isInOrder = !taken.has(step) && (follows === undefined || taken.has(follows));
    const value = values.has(key) ? values.get(key) : initial;
    taken.add(step);
    if (written !== undefined) values.set(key, written);
    return isInOrder && (observed === undefined || observed === value);
  };
  return order.every(applyStep) && steps.every((step) => taken.has(step));
}
