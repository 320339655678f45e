/**
 * Lists the events of each object in a table, in history order: an operation's number for its call,
 * and the complement (`~`) of that for its return. Operations that constrain nothing have no
 * events, and those of unknown outcome have only the call.
 */
import { rowIndexOf, type OperationTable } from './table.ts';

export function eventsByObject({
  begins,
  count,
  eventAt,
  numbers,
  objects,
}: OperationTable): (object: number) => Int32Array {
  const events = new Int32Array(eventsMax * count);
  // By object: where its events begin, with room for two per operation, and where the next goes.
  const first = begins.map((number) => eventsMax * rowIndexOf(number));
  const end = first.slice();
  // In the order of the history, so that neighbours in memory are read one after the other.
  for (let entry = 0; entry < eventAt.length; entry++) {
    // `eventAt` has `position + 1` at a call, its negative at a return, and 0 for no event. The
    // position counts operations in the order of their invocations.
    const event = eventAt[entry]!;
    if (event === 0) continue;
    const position = Math.abs(event) - 1;
    const number = numbers[position]!;
    events[end[objects[position]!]!++] = event > 0 ? number : ~number;
  }
  return (object) => events.subarray(first[object], end[object]);
}

/** Events of one operation: its call and its return. */
const eventsMax = 2;
