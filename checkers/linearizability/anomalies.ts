/**
 * Finds, in one pass, the operations that observed a value which the register cannot have had: one
 * that no write had begun to store, or one that was certainly overwritten.
 *
 * A search stops at the first violation of a key, and this pass does not. It misses violations that
 * take more reasoning, but all that it reports are certain.
 *
 * A reported operation is not evidence against later ones. After `write 1; write 2; read → 1`, a
 * `read → 2` is not stale, although a completed read saw another value before it.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In `events`, an operation's
 * number stands for its call, and `~number` for its return. An operation's effect is the value
 * that it `needs` to find, the one that it `forbids`, and the one that it `leaves`. Values are
 * numbered, and -1 means none.
 */
import { type CallEffects, noState } from './effects.ts';
import type { Problem } from './problem.ts';
import { retentionWithoutResult, kept, type Retention, upTo } from './relax.ts';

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
  const { needs, leaves, undeclared, values } = effects;
  // The extra value stands for calls without a declared effect, which may write anything.
  const written = (operation: number): number =>
    undeclared[operation] === 1 && readOnly[operation] === 0 ? values : leaves[operation]!;
  // By value: how many writes of it are in progress, and the event at which the last one returned.
  const openWrites = new Int32Array(values + 1);
  const lastWriteReturn = new Int32Array(values + 1).fill(-1);
  // By operation: the event of its call, and its witness. That is the operation which, among those
  // that had returned by then with a different value, was called last.
  const calledAt = new Int32Array(size);
  const witnesses = new Int32Array(size);
  const observed = latestObservations(effects, calledAt);
  const anomalies: Anomaly[] = [];
  // Classifies an operation at its return; undefined if it is not certainly wrong.
  const titleOf = (operation: number): Anomaly['title'] | undefined => {
    const value = needs[operation]!;
    const witness = witnesses[operation]!;
    const isRead = readOnly[operation] === 1;
    // Only reads and compare-and-sets are classified. A model has the latter if it has `refusal`.
    if (value === noState || !(isRead || model.refusal !== undefined)) return undefined;
    // A write in progress may have stored the value.
    if (openWrites[value]! + openWrites[values]! > 0) return undefined;
    const lastWrite = Math.max(lastWriteReturn[value]!, lastWriteReturn[values]!);
    if (lastWrite < 0 && value !== initial) return isRead ? 'impossible read' : 'impossible update';
    // The value is stale only if the witness was called after its last write had returned.
    if (witness === noState || calledAt[witness]! < lastWrite) return undefined;
    return isRead ? 'stale read' : 'lost update';
  };
  for (let event = 0; event < events.length; event++) {
    const isCall = events[event]! >= 0;
    const operation = isCall ? events[event]! : ~events[event]!;
    const value = written(operation);
    if (isCall) {
      calledAt[operation] = event;
      witnesses[operation] = observed.otherThan(needs[operation]!);
      if (value !== noState) openWrites[value]!++;
      continue;
    }
    const title = titleOf(operation);
    if (title !== undefined) {
      // It is not recorded as returned: its write stays open, as if its outcome were unknown.
      const isImpossible = title === 'impossible read' || title === 'impossible update';
      const witness = isImpossible ? noState : witnesses[operation]!;
      anomalies.push({ title, operation, event, witness });
      continue;
    }
    observed.add(operation);
    if (value === noState) continue;
    openWrites[value]!--;
    lastWriteReturn[value] = event;
  }
  return anomalies;
}

/** The number of the initial value. */
const initial = 0;

/**
 * Tracks the returned operations. `otherThan(value)` gives the one that was called last among those
 * that left a different value.
 */
function latestObservations({ needs, leaves }: CallEffects, calledAt: Int32Array) {
  const valueAfter = (operation: number): number =>
    leaves[operation] === noState ? needs[operation]! : leaves[operation]!;
  const isLater = (a: number, b: number): boolean => b === noState || calledAt[a]! > calledAt[b]!;
  // The operation that was called last, and the last one with a value different from that one's.
  let latest = noState;
  let other = noState;
  return {
    add(operation: number): void {
      if (valueAfter(operation) === noState) return;
      const differs = latest !== noState && valueAfter(operation) !== valueAfter(latest);
      if (isLater(operation, latest)) {
        if (differs) other = latest;
        latest = operation;
      } else if (differs && isLater(operation, other)) other = operation;
    },
    otherThan: (value: number): number =>
      latest !== noState && valueAfter(latest) === value ? other : latest,
  };
}

/**
 * Weakens the problem to the results that prove the anomaly, so that an earlier violation cannot
 * mask it. A retention says for each operation how much of it a weakened problem keeps
 * (`relax.ts`): call and result (`kept`), only the call (`forgotten`), or nothing.
 */
export function proofOf(
  problem: Problem,
  { operation, event, witness }: Omit<Anomaly, 'title'>,
): Retention {
  const { needs, leaves, undeclared } = problem.effects!;
  const mayWrite = (each: number): boolean =>
    leaves[each] === needs[operation] || (undeclared[each] === 1 && problem.readOnly[each] === 0);
  return upTo(problem, event).map((retained, each) =>
    retained !== kept || each === operation || each === witness || mayWrite(each)
      ? retained
      : retentionWithoutResult(problem, each),
  );
}

/**
 * Whether a violation that ends at this operation's return certainly has none of the titles above.
 * That is so if a plain write of the value that it needs had not returned by its call, because the
 * smallest counterexample must then include that write or its like (see `headline.ts`).
 */
export function isUnclassified({ effects, events }: Problem, blocked: number): boolean {
  const { needs, forbids, leaves } = effects!;
  const value = needs[blocked]!;
  if (value === noState) return true;
  let unfinishedWrites = 0;
  let isCalled = false;
  for (let position = 0; events[position] !== ~blocked; position++) {
    const event = events[position]!;
    if (event === blocked) isCalled = true;
    const operation = event < 0 ? ~event : event;
    if (leaves[operation] !== value) continue;
    if (needs[operation] !== noState || forbids[operation] !== noState) continue;
    if (event >= 0) unfinishedWrites++;
    else if (!isCalled) unfinishedWrites--;
  }
  return unfinishedWrites > 0;
}
