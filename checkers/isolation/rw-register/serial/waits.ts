/**
 * Works out which other transaction must come before one that the search in `serial-order.ts` wants
 * to append to the order ("placed" transactions are those already in it).
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A version is a
 * transaction's last write to a key, and has the number of its item. The initial version of key k
 * has the number `itemCount + k`. `earliest` and `latest` bound when each transaction committed.
 */
import { lastItem, mopKinds } from '../../transactions.ts';
import type { Assumptions } from './assumptions.ts';
import type { OrderConstraints, SerialOrderInput } from './constraints.ts';
import { noTransaction, type Placement } from './placement.ts';
import type { Wait } from './wait-reason.ts';

/** The returned function takes an unplaced transaction, and gives undefined if it can be placed. */
export function waits(
  { txns, isVersion }: SerialOrderInput,
  { latest, earliest, previous, forced, lastEarliest, isRealtime }: OrderConstraints,
  partial: Placement,
  { before }: Assumptions,
): (t: number) => Wait | undefined {
  const { first, mopKind, mopKey, mopAt, writer, itemCount } = txns;
  const isUnplaced = (t: number) => !partial.isPlaced(t);

  /** A read waits for its writer, and then needs its version to be the current one. */
  const waitToRead = (t: number, mop: number): Wait | undefined => {
    const key = mopKey[mop]!;
    const item = lastItem(txns, mop);
    const from = item < 0 ? noTransaction : writer[item]!;
    if (from === t) return undefined;
    if (from >= 0 && isUnplaced(from)) return { on: from, because: 'fact' };
    return partial.current(key) === (item < 0 ? itemCount + key : item) ? undefined : 'never';
  };

  /** A write waits for the key's writers that must come earlier, then for the current readers. */
  const waitToWrite = (t: number, item: number, key: number): Wait | undefined => {
    // A writer that had committed before some reader of `item` can have must come before `t`.
    // Otherwise that reader would see its version instead.
    const earlier = partial.unplacedWriter(key, lastEarliest[item]!, t);
    if (earlier !== noTransaction) return { on: earlier, because: 'fact' };
    const version = partial.current(key);
    const on = partial.unplacedReader(version, t);
    if (on === noTransaction) return undefined;
    return version < itemCount
      ? { on, because: 'unread', writer: writer[version]! }
      : { on, because: 'fact' };
  };

  return (t) => {
    // Real time: the unplaced transaction with the earliest deadline committed before `t` can have.
    if (isRealtime && latest[partial.front()]! < earliest[t]!)
      return { on: partial.front(), because: 'fact' };
    // The previous transaction of the same client, if client order matters.
    if (previous.length > 0 && previous[t]! >= 0 && isUnplaced(previous[t]!))
      return { on: previous[t]!, because: 'fact' };
    // Predecessors that the reads prove, and then those that the search has guessed.
    const required = forced.get(t)?.find(isUnplaced);
    if (required !== undefined) return { on: required, because: 'fact' };
    const assumed = before.get(t)?.find(isUnplaced);
    if (assumed !== undefined) return { on: assumed, because: 'assumed' };
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      let wait: Wait | undefined;
      if (mopKind[mop] === mopKinds.read) wait = waitToRead(t, mop);
      else if (mopKind[mop] === mopKinds.write && isVersion[mopAt[mop]!] === 1)
        wait = waitToWrite(t, mopAt[mop]!, mopKey[mop]!);
      if (wait !== undefined) return wait;
    }
    return undefined;
  };
}
