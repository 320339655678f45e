/**
 * Searches for a serial order of transactions on registers whose versions have no known order,
 * because they were written without being read first. Any order that is found proves every level.
 * If none is found, nothing is proven: the problem is NP-complete (Papadimitriou, *The
 * Serializability of Concurrent Database Updates*, JACM 26(4), 1979).
 *
 * Transactions are placed in the order of their latest possible commits. Before each, those are
 * placed that it depends on:
 *
 *     T reads what W wrote                   W
 *     T writes x                             all that have yet to read the present version of x
 *     T writes x, and R will read that;      W, because R would read its version otherwise
 *     W wrote x too, completed before R
 *
 * A circle of such demands means that a version came too early. It is taken back with all that
 * followed, and the transaction that wanted to overwrite it precedes it from then on:
 *
 *     T1: write x 1          All are concurrent, and T1 completed first, so T1 is placed. T2 waits
 *     T2: write x 2, y 2     for T3, which still has to read 1, and T3 waits for T2, from which it
 *     T3: read x → 1, y → 2  reads y. So T2 precedes T1.
 *
 * Usually several may have come too early: see `assumptions.ts`. The work is proportional to the
 * number of transactions.
 */
import type { Meter } from '../../../meter.ts';
import { assumptions, type Assumptions } from './assumptions.ts';
import { type Demands, demandsOf, type SerialQuestion } from './demands.ts';
import { placement, type Placement } from './placement.ts';
import { isSerial } from './replay.ts';
import type { Wait } from './wait-reason.ts';
import { waits } from './waits.ts';

/** Whether an order was found that also respects the order of clients or real time, by variant. */
export function hasSerialOrder(question: SerialQuestion, variant: number, meter: Meter): boolean {
  meter.stage('looking for a serial order');
  const order = placed(question, demandsOf(question, variant, meter), meter);
  return order !== undefined && isSerial(question.txns, question.known, order, variant);
}

function placed(question: SerialQuestion, demands: Demands, meter: Meter): Int32Array | undefined {
  const table = placement(question, demands, meter);
  const assumed = assumptions(demands);
  const waitOf = waits(question, demands, table, assumed);
  // Each transaction waits for the next one, for the reason at the same place.
  const stack: number[] = [];
  const reasons: Wait[] = [];
  const isOpen = new Uint8Array(question.known.length);
  const { length } = demands.line;
  for (let work = workMin + workPerTransaction * length; table.size() < length; work--) {
    if (work < 0) return undefined;
    if (stack.length === 0) stack.push(table.front());
    const t = stack.at(-1)!;
    const wait = waitOf(t);
    meter.step(8);
    if (wait === 'never') return undefined;
    if (wait === undefined) {
      table.place(t);
      isOpen[t] = 0;
      stack.pop();
      continue;
    }
    isOpen[t] = 1;
    reasons[stack.length - 1] = wait;
    if (isOpen[wait.on] === 0) {
      stack.push(wait.on);
      continue;
    }
    const from = stack.indexOf(wait.on);
    const before = table.size();
    table.takeBack(sizeKept(stack.slice(from), reasons.slice(from, stack.length), assumed, table));
    work -= before - table.size();
    for (const each of stack) isOpen[each] = 0;
    stack.length = 0;
  }
  return table.order;
}

/** How many transactions stay placed after a circle of waits is broken. */
function sizeKept(
  circle: readonly number[],
  reasons: readonly Wait[],
  assumed: Assumptions,
  table: Placement,
): number {
  const tooSoon = assumed.assume(circle, reasons);
  if (tooSoon !== undefined) return table.placeOf(tooSoon);
  if (assumed.drop(circle, reasons)) return table.size();
  assumed.dropAll();
  return Math.max(0, table.size() - takenBackAtOnce);
}

/** Few, because transactions that conflict are close together. */
const takenBackAtOnce = 32;
/** Most need two steps. */
const workPerTransaction = 8;
const workMin = 10_000;
