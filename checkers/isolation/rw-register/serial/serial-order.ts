/**
 * Searches for a serial order of transactions on registers whose versions have no known order,
 * because they were written without being read first. Any order that is found proves every level.
 * If none is found, nothing is proven: the problem is NP-complete (Papadimitriou, *The
 * Serializability of Concurrent Database Updates*, JACM 26(4), 1979).
 *
 * Transactions are placed (appended to the order) by their latest possible commits. A transaction T
 * first waits for those that it depends on:
 *
 *     T reads what W wrote                   W
 *     T writes x                             all that have yet to read the present version of x
 *     T writes x, and R will read that;      W, because R would read its version otherwise
 *     W wrote x too, completed before R
 *
 * A cycle of such waits means that a version was placed too early. It is taken back with all that
 * followed, and from then on the transaction that wanted to overwrite it precedes it:
 *
 *     T1: write x 1          All are concurrent, and T1 completed first, so T1 is placed. T2 waits
 *     T2: write x 2, y 2     for T3, which still has to read 1, and T3 waits for T2, from which it
 *     T3: read x → 1, y → 2  reads y. So T2 precedes T1.
 *
 * Usually several may have come too early: see `assumptions.ts`. The work is proportional to the
 * number of transactions.
 *
 * A variant is the order that a level respects besides data dependencies, as an index into
 * `variants`: 0 for none, 1 for each client's order, 2 for real time too. `meter` counts work and
 * bytes of memory, and throws when the check's budget is spent.
 */
import type { Meter } from '../../../meter.ts';
import { assumptions, type Assumptions } from './assumptions.ts';
import { type OrderConstraints, orderConstraintsOf, type SerialOrderInput } from './constraints.ts';
import { placement, type Placement } from './placement.ts';
import { isSerial } from './replay.ts';
import type { Wait } from './wait-reason.ts';
import { waits } from './waits.ts';

/** Whether an order was found that also respects the order of clients or real time, by variant. */
export function hasSerialOrder(question: SerialOrderInput, variant: number, meter: Meter): boolean {
  meter.stage('looking for a serial order');
  const order = findOrder(question, orderConstraintsOf(question, variant, meter), meter);
  return order !== undefined && isSerial(question.txns, question.known, order, variant);
}

/**
 * Follows the waits depth-first until a transaction can be placed. Returns undefined if it gives
 * up.
 */
function findOrder(
  question: SerialOrderInput,
  demands: OrderConstraints,
  meter: Meter,
): Int32Array | undefined {
  const partial = placement(question, demands, meter);
  const assumed = assumptions(demands);
  const waitOf = waits(question, demands, partial, assumed);
  // Each transaction on the stack waits for the next one, for the reason at the same index.
  const stack: number[] = [];
  const reasons: Wait[] = [];
  const isOnStack = new Uint8Array(question.known.length);
  const { length: transactionCount } = demands.commitOrder;
  for (
    let workLeft = workMin + workPerTransaction * transactionCount;
    partial.size() < transactionCount;
    workLeft--
  ) {
    if (workLeft < 0) return undefined;
    if (stack.length === 0) stack.push(partial.front());
    const t = stack.at(-1)!;
    const wait = waitOf(t);
    // Counts as eight units of work towards the next check of the time limit.
    meter.step(8);
    if (wait === 'never') return undefined;
    if (wait === undefined) {
      partial.place(t);
      isOnStack[t] = 0;
      stack.pop();
      continue;
    }
    isOnStack[t] = 1;
    reasons[stack.length - 1] = wait;
    if (isOnStack[wait.on] === 0) {
      stack.push(wait.on);
      continue;
    }
    // The awaited transaction is already on the stack, so the waits form a cycle from there.
    const cycleStart = stack.indexOf(wait.on);
    const sizeBefore = partial.size();
    partial.takeBack(
      breakCycle(
        stack.slice(cycleStart),
        reasons.slice(cycleStart, stack.length),
        assumed,
        partial,
      ),
    );
    workLeft -= sizeBefore - partial.size();
    for (const each of stack) isOnStack[each] = 0;
    stack.length = 0;
  }
  return partial.order;
}

/** Breaks a cycle of waits, and returns how many transactions stay placed. */
function breakCycle(
  cycle: readonly number[],
  reasons: readonly Wait[],
  assumed: Assumptions,
  partial: Placement,
): number {
  const tooSoon = assumed.assume(cycle, reasons);
  if (tooSoon !== undefined) return partial.positionOf(tooSoon);
  if (assumed.drop(cycle, reasons)) return partial.size();
  assumed.dropAll();
  return Math.max(0, partial.size() - takenBackAtOnce);
}

/**
 * How many transactions are taken back when all assumptions are dropped. It can be small, because
 * transactions that conflict are close together in the order.
 */
const takenBackAtOnce = 32;
/**
 * The search gives up after `workMin` steps plus this many for each transaction. Most transactions
 * need two.
 */
const workPerTransaction = 8;
const workMin = 10_000;
