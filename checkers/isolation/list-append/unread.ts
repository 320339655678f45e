/**
 * Appends that happened but were never read. They follow all read versions of their key, in an
 * unknown order; if an order must be assumed, it is that of their transactions.
 *
 * An item is the number of one value of one key. `known` is 1 for each transaction that is known
 * to have happened. A key is `broken` if its reads contradict each other.
 */
import type { Components } from '../cycles/components.ts';
import { type EdgeList, kinds } from '../cycles/graph.ts';
import type { Meter } from '../../meter.ts';
import type { Transactions } from '../transactions.ts';
import type { VersionOrders } from './version-orders.ts';

export interface UnreadAppends {
  /** The writers of key k are `writers[offsets[k]]` up to `writers[offsets[k + 1]]`, exclusive. */
  readonly offsets: Int32Array;
  /** Transactions, each once per key. */
  readonly writers: Int32Array;
}

/**
 * Groups the writers of unread appends by key. `unordered` lists the items that are in no key's
 * order of versions.
 */
export function unreadAppends(
  { itemCount, itemKeys, writer, keyNames }: Transactions,
  { known, broken }: VersionOrders,
  unordered: readonly number[],
  meter: Meter,
): UnreadAppends {
  const unread = unordered.filter(
    (item) => broken[itemKeys[item]!] === 0 && writer[item]! >= 0 && known[writer[item]!] === 1,
  );
  meter.step(itemCount);
  meter.take(unread.length * 12);
  unread.sort((a, b) => itemKeys[a]! - itemKeys[b]! || writer[a]! - writer[b]!);
  const offsets = new Int32Array(keyNames.length + 1);
  const writers: number[] = [];
  for (const [i, item] of unread.entries()) {
    const before = i === 0 ? item : unread[i - 1]!;
    const isSame = itemKeys[before] === itemKeys[item] && writer[before] === writer[item];
    if (i > 0 && isSame) continue;
    writers.push(writer[item]!);
    offsets[itemKeys[item]! + 1]!++;
  }
  for (let key = 0; key < keyNames.length; key++) offsets[key + 1]! += offsets[key]!;
  return { offsets, writers: Int32Array.from(writers) };
}

/**
 * Returns the keys that have unread appends by two transactions of the same strongly connected
 * component of the dependency graph. Only there can their unknown order matter.
 */
export function unorderedListKeys(
  { offsets, writers }: UnreadAppends,
  { count, of }: Components,
): number[] {
  // By component, the last key for which it had a writer.
  const lastKey = new Int32Array(count).fill(-1);
  const unordered: number[] = [];
  for (let key = 0; key + 1 < offsets.length; key++)
    for (let i = offsets[key]!; i < offsets[key + 1]!; i++) {
      const component = of[writers[i]!]!;
      if (lastKey[component] === key && unordered.at(-1) !== key) unordered.push(key);
      lastKey[component] = key;
    }
  return unordered;
}

/** Adds edges as if each key's writers had appended in `order`. */
export function addUnreadInOrder(
  { offsets, writers }: UnreadAppends,
  order: Int32Array,
  edges: EdgeList,
): void {
  const position = new Int32Array(order.length);
  for (const [index, t] of order.entries()) position[t] = index;
  for (let key = 0; key + 1 < offsets.length; key++) {
    const sorted = writers
      .subarray(offsets[key], offsets[key + 1])
      .toSorted((a, b) => position[a]! - position[b]!);
    for (let i = 1; i < sorted.length; i++) edges.add(sorted[i - 1]!, sorted[i]!, kinds.ww);
  }
}
