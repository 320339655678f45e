/**
 * Building blocks of all combinators: they create steps, and wrap the generators inside steps.
 *
 * Two rules keep combinators composable. The `next` of a pending step is kept, so that a child's
 * clock starts at its first `step`. An operation that is not used is dropped together with its
 * `next`: `step` is called again later and, being pure, returns the same operation.
 */
import type { Entry } from '../history/entry.ts';
import type { Generator, GeneratorContext, OperationSpec, Step } from '../seams/generator.ts';

export const done: Step = { kind: 'done' };

/** A generator without operations. */
export const nothing: Generator = { step: () => done, update: () => nothing };

/** Emits the operation and continues with `next`. */
export const operationStep = (operation: OperationSpec, next: Generator): Step => ({
  kind: 'operation',
  operation,
  next,
});

/**
 * No operation yet; without `untilNs`, only a completion can change that. Rounded up, because
 * clocks count whole nanoseconds.
 */
export const pending = (next: Generator, untilNs?: number): Step =>
  untilNs === undefined
    ? { kind: 'pending', next }
    : { kind: 'pending', untilNs: Math.ceil(untilNs), next };

/**
 * The same step with its `next` wrapped by `rebuild`; `taken` is true if the step has an operation.
 */
export function mapNext(step: Step, rebuild: (next: Generator, taken: boolean) => Generator): Step {
  switch (step.kind) {
    case 'operation':
      return operationStep(step.operation, rebuild(step.next, true));
    case 'pending':
      return pending(rebuild(step.next, false), step.untilNs);
    case 'done':
      return done;
  }
}

/** Updates the only child of `self`. Most children do not change, and then `self` is returned. */
export function updateChild(
  self: Generator,
  child: Generator,
  context: GeneratorContext,
  entry: Entry,
  rebuild: (next: Generator) => Generator,
): Generator {
  const next = child.update(context, entry);
  return next === child ? self : rebuild(next);
}

/** Updates all children. Returns the same array if none of them changes. */
export function updateChildren(
  children: readonly Generator[],
  context: GeneratorContext,
  entry: Entry,
): readonly Generator[] {
  let updated: Generator[] | undefined;
  for (let i = 0; i < children.length; i++) {
    const next = children[i]!.update(context, entry);
    if (next !== children[i]) (updated ??= [...children])[i] = next;
  }
  return updated ?? children;
}

/** The earlier of the two future times. Past times are ignored. */
export function earliest(
  nowNs: number,
  a: number | undefined,
  b: number | undefined,
): number | undefined {
  const first = a !== undefined && a > nowNs ? a : undefined;
  const second = b !== undefined && b > nowNs ? b : undefined;
  return first === undefined || (second !== undefined && second < first) ? second : first;
}

/** A copy with the n-th item replaced. */
export function replaceAt<T>(items: readonly T[], n: number, item: T): T[] {
  const copy = [...items];
  copy[n] = item;
  return copy;
}
