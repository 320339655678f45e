/**
 * One pass over an object's events that finds an order for most objects without backtracking.
 *
 * An operation without concurrent ones takes effect immediately. Any other does so as late as
 * possible: a read when the state has its value, others when they return. If the returning
 * operation is not legal, a chain of pending operations that makes it legal takes effect first. And
 * before a write replaces the current value, these take effect: operations that still need that
 * value, pending writes of values that no later operation needs, and pending writes that would
 * replace the new value before it is read.
 *
 *   write 1  |-----------|        When write 2 returns, write 1 is still pending, and all that
 *   read 1     |-------|          need a 1 are pending: it takes effect first, and the read with
 *   write 2      |--|             it. Later it would replace the 2 that the last read needs.
 *   read 2                |--|
 *
 * Without such a chain the object is left to the search. Each order that is found is checked
 * (witness.ts), so a bug here can cost time, but never cause a wrong verdict.
 *
 * An operation's number is the offset of its row in `rows`, and `needsColumn` and the like are the
 * columns (`table.ts`). `rowIndexOf` turns that number into the row's index. In `events`, an
 * operation's number stands for its call, and `~number` for its return. An operation's effect is
 * the value that it `needs` to find, the one that it `forbids`, and the one that it `leaves`.
 * Values are numbered, and -1 means none. Required operations must take effect; optional ones have
 * an unknown outcome. An operation is "waiting" from its call until it takes effect.
 */
import type { Meter } from '../../meter.ts';
import {
  endColumn,
  invokedColumn,
  leavesColumn,
  needsColumn,
  isRequired,
  rowIndexOf,
  type OperationTable,
} from './table.ts';

/**
 * The state of a pass, reused for all objects. It is data, not a closure, so that the functions are
 * compiled once for all histories.
 */
export interface GreedyPass {
  readonly rows: Int32Array;
  readonly forbids: Int32Array;
  /** By value: 1 + the next required operation that needs it, or `none`. */
  readonly nextNeed: Int32Array;
  /** By value: how many required operations that need it are waiting. */
  readonly waiting: Int32Array;
  /**
   * By row: what `nextNeed` of the operation's needed value becomes once the operation is called.
   */
  readonly needAfter: Int32Array;
  /** Waiting operations in the order of their calls: required writers, reads, and optional ones. */
  readonly changers: number[];
  readonly readers: number[];
  readonly optionals: number[];
  /** By row. */
  readonly isWaiting: Uint8Array;
  /** The order so far, of which `length` elements are used. */
  readonly order: Int32Array;
  length: number;
  /** How many operations were tried as links of a chain for the current return. */
  tries: number;
  /** The number of the current value. */
  state: number;
}

/** In `nextNeed`: no operation needs the value. All elements are `none` between two objects. */
const none = 0;

export const passOver = (table: OperationTable): GreedyPass => ({
  rows: table.rows,
  forbids: table.forbids,
  nextNeed: new Int32Array(table.values),
  waiting: new Int32Array(table.values),
  needAfter: new Int32Array(table.count),
  changers: [],
  readers: [],
  optionals: [],
  isWaiting: new Uint8Array(table.count),
  order: new Int32Array(table.count),
  length: 0,
  tries: 0,
  state: 0,
});

/** An order of an object's operations, or undefined. Valid until the next call. */
export function greedy(pass: GreedyPass, events: Int32Array, meter: Meter): Int32Array | undefined {
  begin(pass);
  let hasLookedAhead = false;
  for (let position = 0; position < events.length; position++) {
    meter.step();
    const event = events[position]!;
    if (event < 0) {
      if (pass.isWaiting[rowIndexOf(~event)] === 1 && !force(pass, ~event))
        return giveUp(pass, events);
    } else if (events[position + 1] === ~event && isNoneWaiting(pass)) {
      if (!isLegal(pass, event)) return giveUp(pass, events);
      applyAlone(pass, event);
      position++;
    } else {
      if (!hasLookedAhead) lookAhead(pass, events, position);
      hasLookedAhead = true;
      onCall(pass, event);
    }
  }
  return pass.order.subarray(0, pass.length);
}

function begin(pass: GreedyPass): void {
  pass.length = 0;
  pass.state = 0;
  pass.changers.length = pass.readers.length = pass.optionals.length = 0;
}

/** Collects the needs from a position on; not needed before the first concurrent operations. */
function lookAhead(
  { nextNeed, needAfter, rows }: GreedyPass,
  events: Int32Array,
  from: number,
): void {
  for (let position = events.length - 1; position >= from; position--) {
    const event = events[position]!;
    if (event < 0) continue;
    const needed = rows[event + needsColumn]!;
    if (needed < 0 || !isRequired(rows, event)) continue;
    needAfter[rowIndexOf(event)] = nextNeed[needed]!;
    nextNeed[needed] = event + 1;
  }
}

/** Clears the per-value state for the next object. */
function giveUp({ rows, nextNeed, waiting }: GreedyPass, events: Int32Array): undefined {
  for (let position = 0; position < events.length; position++) {
    const event = events[position]!;
    const needed = event < 0 ? -1 : rows[event + needsColumn]!;
    if (needed >= 0) nextNeed[needed] = waiting[needed] = 0;
  }
}

const isNoneWaiting = ({ changers, readers, optionals }: GreedyPass): boolean =>
  changers.length === 0 && readers.length === 0 && optionals.length === 0;

/** Applies a required operation that has no concurrent ones. */
function applyAlone(pass: GreedyPass, operation: number): void {
  const { rows, nextNeed, needAfter } = pass;
  const needed = rows[operation + needsColumn]!;
  const written = rows[operation + leavesColumn]!;
  pass.order[pass.length++] = operation;
  if (needed >= 0) nextNeed[needed] = needAfter[rowIndexOf(operation)]!;
  if (written >= 0) pass.state = written;
}

/**
 * A legal read takes effect at once, and any other operation waits. An optional write whose value
 * nothing needs is dropped.
 */
function onCall(pass: GreedyPass, operation: number): void {
  const { rows, nextNeed, needAfter, waiting } = pass;
  const mustHappen = isRequired(rows, operation);
  const needed = rows[operation + needsColumn]!;
  const written = rows[operation + leavesColumn]!;
  if (mustHappen && needed >= 0) nextNeed[needed] = needAfter[rowIndexOf(operation)]!;
  if (written < 0 && isLegal(pass, operation)) pass.order[pass.length++] = operation;
  else if (written < 0) wait(pass, pass.readers, operation);
  else if (mustHappen) wait(pass, pass.changers, operation);
  else if (nextNeed[written] !== none || waiting[written]! > 0)
    wait(pass, pass.optionals, operation);
}

const isLegal = (pass: GreedyPass, operation: number): boolean =>
  isLegalIn(pass, pass.state, operation);

function isLegalIn({ rows, forbids }: GreedyPass, value: number, operation: number): boolean {
  const needed = rows[operation + needsColumn]!;
  // `forbids` stores the value plus one, so that 0 means none.
  return (needed < 0 || needed === value) && forbids[rowIndexOf(operation)] !== value + 1;
}

function wait(pass: GreedyPass, list: number[], operation: number): void {
  list.push(operation);
  pass.isWaiting[rowIndexOf(operation)] = 1;
  countWaiting(pass, operation, 1);
}

function takeEffect(pass: GreedyPass, operation: number): void {
  pass.order[pass.length++] = operation;
  pass.isWaiting[rowIndexOf(operation)] = 0;
  countWaiting(pass, operation, -1);
}

function countWaiting({ rows, waiting }: GreedyPass, operation: number, by: 1 | -1): void {
  const needed = rows[operation + needsColumn]!;
  if (needed >= 0 && isRequired(rows, operation)) waiting[needed]! += by;
}

/** Makes a returning operation take effect; false if it cannot. */
function force(pass: GreedyPass, operation: number): boolean {
  pass.tries = 0;
  for (let links = 0; !enable(pass, operation, links); links++)
    if (links === linksMax) return false;
  if (pass.isWaiting[rowIndexOf(operation)] === 1) change(pass, operation);
  return true;
}

/** Limits on the length of a chain, and on the number of helpers tried for it. */
const linksMax = 3;
const triesMax = 1000;
/**
 * Limits the optional operations that are examined before each write, because they never return and
 * so pile up.
 */
const optionalsMax = 64;

/** Makes an operation legal by a chain of `links` others; changes nothing if there is none. */
function enable(pass: GreedyPass, operation: number, links: number): boolean {
  if (isLegal(pass, operation)) return true;
  if (links === 0) return false;
  return (
    enableFrom(pass, pass.changers, operation, links) ||
    enableFrom(pass, pass.optionals, operation, links)
  );
}

/**
 * Tries each operation of `list` as the last link of the chain, and enables that one recursively.
 */
function enableFrom(
  pass: GreedyPass,
  list: readonly number[],
  operation: number,
  links: number,
): boolean {
  const { rows } = pass;
  for (let i = 0; i < list.length && pass.tries < triesMax; i++) {
    const helper = list[i]!;
    pass.tries++;
    if (helper === operation || !isLegalIn(pass, rows[helper + leavesColumn]!, operation)) continue;
    if (!enable(pass, helper, links - 1)) continue;
    if (pass.isWaiting[rowIndexOf(helper)] === 1) change(pass, helper);
    return pass.isWaiting[rowIndexOf(operation)] === 0 || isLegal(pass, operation);
  }
  return false;
}

/** Applies a legal waiting operation, after those that should not follow it. */
function change(pass: GreedyPass, operation: number): void {
  for (let other = goesBefore(pass, operation); other >= 0; other = goesBefore(pass, operation))
    step(pass, other);
  step(pass, operation);
}

/** Applies the operation, then the reads that waited for its value. */
function step(pass: GreedyPass, operation: number): void {
  const { rows } = pass;
  remove(isRequired(rows, operation) ? pass.changers : pass.optionals, operation);
  takeEffect(pass, operation);
  pass.state = rows[operation + leavesColumn]!;
  const { readers } = pass;
  let kept = 0;
  for (let i = 0; i < readers.length; i++) {
    const reader = readers[i]!;
    if (isLegal(pass, reader)) takeEffect(pass, reader);
    else readers[kept++] = reader;
  }
  while (readers.length > kept) readers.pop();
}

function remove(list: number[], operation: number): void {
  for (let i = list.indexOf(operation) + 1; i < list.length; i++) list[i - 1] = list[i]!;
  list.pop();
}

/** Some waiting operation that should not follow this one; -1 for none. */
function goesBefore(pass: GreedyPass, operation: number): number {
  const { changers, state, rows } = pass;
  const isWrite = rows[operation + needsColumn]! < 0;
  // First, a compare-and-set that needs the value which this write is about to destroy.
  if (isWrite && rows[operation + leavesColumn] !== state) {
    const stranded = strandedIn(pass, state);
    if (stranded >= 0) return stranded;
  }
  // Second, a pending unconditional write that is harmless now or would do harm later.
  for (let i = 0; i < changers.length; i++) {
    const other = changers[i]!;
    // Only a write of the needed value can come between a compare-and-set and that value.
    if (other === operation || rows[other + needsColumn]! >= 0) continue;
    const written = rows[other + leavesColumn]!;
    if (!isWrite && written !== state) continue;
    if (hasNoLaterNeed(pass, written, linksMax) || hidesEarly(pass, other, operation)) return other;
  }
  // Third, an optional write that waiting operations need.
  return isWrite ? lastChanceOf(pass, operation) : -1;
}

/** An operation that needs the value, if no waiting one writes it again; -1 for none. */
function strandedIn({ changers, rows }: GreedyPass, value: number): number {
  let stranded = -1;
  for (let i = 0; i < changers.length; i++) {
    const other = changers[i]!;
    if (rows[other + needsColumn] === value) stranded = other;
    else if (rows[other + leavesColumn] === value) return -1;
  }
  return stranded;
}

/**
 * An optional operation that must take effect now, because only waiting operations need its value;
 * -1 for none.
 */
function lastChanceOf(pass: GreedyPass, operation: number): number {
  const { optionals, waiting, rows } = pass;
  for (let i = 0; i < optionals.length && i < optionalsMax; i++) {
    const other = optionals[i]!;
    const written = rows[other + leavesColumn]!;
    if (other === operation || waiting[written] === 0 || !isLegal(pass, other)) continue;
    if (hasNoLaterNeed(pass, written, linksMax)) return other;
  }
  return -1;
}

/** Whether all operations that need the value, or a value made from it, are already waiting. */
function hasNoLaterNeed(pass: GreedyPass, value: number, links: number): boolean {
  const { changers, nextNeed, waiting, rows } = pass;
  if (nextNeed[value] !== none) return false;
  if (waiting[value] === 0) return true;
  for (let i = 0; i < changers.length; i++) {
    const other = changers[i]!;
    if (rows[other + needsColumn] !== value) continue;
    if (links === 0 || !hasNoLaterNeed(pass, rows[other + leavesColumn]!, links - 1)) return false;
  }
  return true;
}

/**
 * Whether `write`, if it came after the operation, would replace the operation's value before the
 * next read of it, while `write`'s own value is not needed sooner.
 */
function hidesEarly({ rows, nextNeed }: GreedyPass, write: number, operation: number): boolean {
  const need = nextNeed[rows[operation + leavesColumn]!]!;
  const later = nextNeed[rows[write + leavesColumn]!]!;
  if (need === none || (later !== none && later < need)) return false;
  // `write` returns before that read is called, so it could not be postponed past it.
  return rows[write + endColumn]! < rows[need - 1 + invokedColumn]!;
}
