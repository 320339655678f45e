/**
 * The dependencies between transactions that appended to lists and read them (Adya 1999, §4.4; Elle
 * §4.2).
 *
 *     order of x: 1 (by T1), 2 (by T2), and 3 (by T3) was never read
 *     ww: T1 → T2, T2 → T3                         the writer of a version, the writer of the next
 *     wr: T2 → readers of [1, 2]                   the last item is the version that they saw
 *     rw: readers of [1] → T2, [1, 2] → T3         what they saw was overwritten
 *
 * Versions of transactions that did not happen are skipped. The next version is the next one of
 * *another* writer, so that no transaction depends on itself: one that read in the middle of T1's
 * appends to x comes before the transaction that overwrote T1.
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A transaction
 * "happened" if `orders.known` is 1 for it. A key is `broken` if its reads contradict each other;
 * otherwise its `longest` read gives its order. `meter` counts work and bytes of memory, and
 * throws when the check's budget is spent.
 */
import { type EdgeList, kinds } from '../cycles/graph.ts';
import type { Meter } from '../../meter.ts';
import type { Transactions } from '../transactions.ts';
import { unreadAppends, type UnreadAppends } from './unread.ts';
import type { VersionOrders } from './version-orders.ts';

/** Adds the edges. Returns the appends that no read shows, which have no edges between them. */
export function addListEdges(
  txns: Transactions,
  orders: VersionOrders,
  edges: EdgeList,
  meter: Meter,
): UnreadAppends {
  const { next, head } = successors(txns, orders, edges, meter);
  const unread = unreadAppends(txns, orders, unorderedItems(next), meter);
  const { reads } = orders;
  meter.step(reads.count);
  for (let read = 0; read < reads.count; read++) {
    const key = txns.mopKey[reads.mop[read]!]!;
    const reader = reads.transaction[read]!;
    const last = reads.saw[read]!;
    const writer = last < 0 ? -1 : txns.writer[last]!;
    if (writer >= 0 && writer !== reader && orders.known[writer] === 1)
      edges.add(writer, reader, kinds.wr);
    if (orders.broken[key] === 1) continue;
    const overwriting = last < 0 ? head[key]! : next[last]!;
    if (overwriting >= 0) {
      const other = txns.writer[overwriting]!;
      if (other !== reader) edges.add(reader, other, kinds.rw);
      continue;
    }
    // No read shows a later version, so the reader precedes every unread append to the key.
    for (let i = unread.offsets[key]!; i < unread.offsets[key + 1]!; i++) {
      const other = unread.writers[i]!;
      meter.step();
      if (other !== reader && other !== writer) edges.add(reader, other, kinds.rw);
    }
  }
  addEdgesToUnread(txns, orders, unread, edges);
  return unread;
}

interface Successors {
  /** For an item of an order, the next one by another known writer; `noNext` or `notInOrder`. */
  readonly next: Int32Array;
  /** The first item of a key by a writer that happened. */
  readonly head: Int32Array;
}

const noNext = -1;
const notInOrder = -2;

/** The items that appear in no key's order. */
function unorderedItems(next: Int32Array): number[] {
  const items: number[] = [];
  for (let item = next.indexOf(notInOrder); item >= 0; item = next.indexOf(notInOrder, item + 1))
    items.push(item);
  return items;
}

/** Walks each order from its end; adds the ww edges between its versions on the way. */
function successors(
  txns: Transactions,
  { longest, broken, known }: VersionOrders,
  edges: EdgeList,
  meter: Meter,
): Successors {
  meter.take(txns.itemCount * 4);
  const next = new Int32Array(txns.itemCount).fill(notInOrder);
  const head = new Int32Array(longest.length).fill(noNext);
  for (let key = 0; key < longest.length; key++) {
    const mop = longest[key]!;
    if (mop < 0 || broken[key] === 1) continue;
    // The version after the current one, and the next one after it by another writer.
    let later = noNext;
    let afterLater = noNext;
    for (let i = txns.mopAt[mop]! + txns.mopLength[mop]! - 1; i >= txns.mopAt[mop]!; i--) {
      const item = txns.found[i]!;
      const writer = txns.writer[item]!;
      const happened = writer >= 0 && known[writer] === 1;
      const isSameWriter = later >= 0 && txns.writer[later] === writer;
      next[item] = isSameWriter ? afterLater : later;
      if (!happened) continue;
      if (!isSameWriter) {
        if (later >= 0) edges.add(writer, txns.writer[later]!, kinds.ww);
        afterLater = later;
      }
      later = item;
    }
    head[key] = later;
    meter.step(txns.mopLength[mop]);
  }
  return { next, head };
}

/** Adds ww edges from the writer of a key's last read version to those of its unread appends. */
function addEdgesToUnread(
  txns: Transactions,
  { longest, broken, known }: VersionOrders,
  { offsets, writers }: UnreadAppends,
  edges: EdgeList,
): void {
  for (let key = 0; key < longest.length; key++) {
    const mop = longest[key]!;
    if (mop < 0 || broken[key] === 1) continue;
    // Find the last element of the longest read whose writer happened.
    let position = txns.mopAt[mop]! + txns.mopLength[mop]! - 1;
    const happened = (writer: number) => writer >= 0 && known[writer] === 1;
    while (position >= txns.mopAt[mop]! && !happened(txns.writer[txns.found[position]!]!))
      position--;
    if (position < txns.mopAt[mop]!) continue;
    const last = txns.writer[txns.found[position]!]!;
    for (let i = offsets[key]!; i < offsets[key + 1]!; i++)
      if (writers[i] !== last) edges.add(last, writers[i]!, kinds.ww);
  }
}
