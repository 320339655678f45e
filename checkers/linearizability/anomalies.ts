/**
 * Finds, in one pass, the operations that observed a value which the register cannot have had: one
 * that no write had begun to store, or one that was certainly overwritten.
 *
 * A search stops at the first violation of a key, and this pass does not. It misses violations that
 * take more reasoning, but all that it reports are certain.
 *
 * A reported operation is not evidence against later ones. After `write 1; write 2; read → 1`, a
 * `read → 2` is not stale, although a completed read saw another value before it.
 */
import { type Effects, nothing } from './effects.ts';
import type { Problem } from './problem.ts';
import { forget, kept, type Retention, upTo } from './relax.ts';

export interface Anomaly {
  readonly title: 'stale read' | 'lost update' | 'impossible read' | 'impossible update';
  readonly operation: number;
  /** The index of its return among the problem's events. */
  readonly event: number;
  /** The operation that shows the overwrite; `nothing` if the value was never written. */
  readonly witness: number;
}

/** In the order of their returns. Empty for a model without effects. */
export function anomaliesIn({ effects, events, readOnly, model, size }: Problem): Anomaly[] {
  if (effects === undefined) return [];
  const { needs, leaves, unsaid, values } = effects;
  // The extra value stands for calls without a declared effect, which may write anything.
  const written = (operation: number): number =>
    unsaid[operation] === 1 && readOnly[operation] === 0 ? values : leaves[operation]!;
  const openWrites = new Int32Array(values + 1);
  const lastWriteReturn = new Int32Array(values + 1).fill(-1);
  const calls = new Int32Array(size);
  const witnesses = new Int32Array(size);
  const observed = latestObservations(effects, calls);
  const anomalies: Anomaly[] = [];
  const titleOf = (operation: number): Anomaly['title'] | undefined => {
    const value = needs[operation]!;
    const witness = witnesses[operation]!;
    const isRead = readOnly[operation] === 1;
    if (value === nothing || !(isRead || model.refusal !== undefined)) return undefined;
    if (openWrites[value]! + openWrites[values]! > 0) return undefined;
    const lastWrite = Math.max(lastWriteReturn[value]!, lastWriteReturn[values]!);
    if (lastWrite < 0 && value !== initial) return isRead ? 'impossible read' : 'impossible update';
    if (witness === nothing || calls[witness]! < lastWrite) return undefined;
    return isRead ? 'stale read' : 'lost update';
  };
  for (let event = 0; event < events.length; event++) {
    const isCall = events[event]! >= 0;
    const operation = isCall ? events[event]! : ~events[event]!;
    const value = written(operation);
    if (isCall) {
      calls[operation] = event;
      witnesses[operation] = observed.otherThan(needs[operation]!);
      if (value !== nothing) openWrites[value]!++;
      continue;
    }
    const title = titleOf(operation);
    if (title !== undefined) {
      // Its write stays open, like that of an operation with an unknown outcome.
      const witness = title.startsWith('impossible') ? nothing : witnesses[operation]!;
      anomalies.push({ title, operation, event, witness });
      continue;
    }
    observed.add(operation);
    if (value === nothing) continue;
    openWrites[value]!--;
    lastWriteReturn[value] = event;
  }
  return anomalies;
}

const initial = 0;

/**
 * Tracks the returned operations. `otherThan(value)` gives the one that was called last among those
 * that left a different value.
 */
function latestObservations({ needs, leaves }: Effects, calls: Int32Array) {
  const valueAfter = (operation: number): number =>
    leaves[operation] === nothing ? needs[operation]! : leaves[operation]!;
  const isLater = (a: number, b: number): boolean => b === nothing || calls[a]! > calls[b]!;
  let latest = nothing;
  let other = nothing;
  return {
    add(operation: number): void {
      if (valueAfter(operation) === nothing) return;
      const differs = latest !== nothing && valueAfter(operation) !== valueAfter(latest);
      if (isLater(operation, latest)) {
        if (differs) other = latest;
        latest = operation;
      } else if (differs && isLater(operation, other)) other = operation;
    },
    otherThan: (value: number): number =>
      latest !== nothing && valueAfter(latest) === value ? other : latest,
  };
}

/** Keeps only the results that prove the anomaly, so that an earlier violation cannot mask it. */
export function proofOf(problem: Problem, { operation, event, witness }: Anomaly): Retention {
  const { needs, leaves, unsaid } = problem.effects!;
  const mayWrite = (each: number): boolean =>
    leaves[each] === needs[operation] || (unsaid[each] === 1 && problem.readOnly[each] === 0);
  return upTo(problem, event).map((retained, each) =>
    retained !== kept || each === operation || each === witness || mayWrite(each)
      ? retained
      : forget(problem, each),
  );
}
