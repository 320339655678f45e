/**
 * Derives orderings that hold in every sequential order, although no process or result implies them
 * directly.
 *
 * A write of a register comes before the write that a read returned, or after the read: never
 * between them. So a write that precedes the read also precedes the write that was read, and one
 * that follows the write that was read also follows the read. Each new ordering may imply more.
 *
 *   process 0: write x 1, write y 1
 *   process 1: read y 1, write x 2
 *   process 2: read x 2, read x 1
 *
 * Here x's 1 comes before x's 2, so all reads of it come before x's 2; and process 2 contradicts
 * that. Source: Zennou, Bouajjani, Enea, Erradi, CAV 2019, "Gradual Consistency Checking".
 */
import { type CausalOrder, causalOrderOf, type CausalCycle } from '../causal/causal-order.ts';
import { newestBefore, type Writes, writesByKey } from '../causal/writes.ts';
import { addTo } from '../claims/groups.ts';
import type { Meter } from '../meter.ts';
import type { ObjectKey, RegisterStep } from '../registers/registers.ts';

/**
 * Applies the rules until they yield nothing new, and returns the resulting order of the steps (the
 * reads and writes). A cycle proves that there is no sequential order.
 */
export function saturatedOrderOf(
  steps: readonly RegisterStep[],
  meter: Meter,
): CausalOrder | CausalCycle {
  // For each step, the steps that were derived to precede it.
  const derived = new Map<RegisterStep, RegisterStep[]>();
  for (;;) {
    const order = causalOrderOf(steps, meter, (step) => derived.get(step) ?? []);
    if (order.kind === 'cycle') return order;
    const fresh = followingFrom(steps, order, meter);
    if (fresh.length === 0) return order;
    for (const { before, after } of fresh) addTo(derived, after, before);
  }
}

interface Precedence {
  readonly before: RegisterStep;
  readonly after: RegisterStep;
}

/** The orderings that follow from these rules and are not in the order yet. */
function followingFrom(
  steps: readonly RegisterStep[],
  order: CausalOrder,
  meter: Meter,
): Precedence[] {
  const writes = writesByKey(steps, order);
  const readers = readersOf(steps, order);
  const fresh: Precedence[] = [];
  const addOrder = (before: RegisterStep, after: RegisterStep): void => {
    meter.step();
    if (before !== after && !order.isBefore(before, after)) fresh.push({ before, after });
  };
  for (const step of steps) {
    // Rule 1: a write that precedes this read also precedes the write that it returned.
    const source = order.sourceOf(step);
    if (source !== undefined)
      for (const write of newestWrites(step, writes, order)) addOrder(write, source);
    // Rule 2: this write follows all reads of the initial value, and of the writes before it.
    if (step.written === undefined) continue;
    for (const reader of readers.initial.get(step.key) ?? []) addOrder(reader, step);
    for (const write of newestWrites(step, writes, order))
      for (const reader of readers.ofWrite.get(write) ?? []) addOrder(reader, step);
  }
  return fresh;
}

/**
 * For each session, the newest write of the step's register that precedes it; the session's other
 * writes precede that one.
 */
const newestWrites = (step: RegisterStep, writes: Writes, order: CausalOrder): RegisterStep[] =>
  [...(writes.get(step.key) ?? [])].flatMap(
    ([session, ofSession]) => newestBefore(step, session, ofSession, order) ?? [],
  );

/** The steps that observed each write, and those that observed the initial value. */
function readersOf(steps: readonly RegisterStep[], order: CausalOrder) {
  const ofWrite = new Map<RegisterStep, RegisterStep[]>();
  const initial = new Map<ObjectKey, RegisterStep[]>();
  for (const step of steps) {
    if (step.observed === undefined) continue;
    const source = order.sourceOf(step);
    if (source === undefined) addTo(initial, step.key, step);
    else addTo(ofWrite, source, step);
  }
  return { ofWrite, initial };
}
