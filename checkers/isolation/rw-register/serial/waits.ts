/** Works out which other transaction must come before one that the search wants to place next. */
import { lastItem, mopKinds } from '../../transactions.ts';
import type { Assumptions } from './assumptions.ts';
import type { Demands, SerialQuestion } from './demands.ts';
import { none, type Placement } from './placement.ts';
import type { Wait } from './wait-reason.ts';

/** The returned function takes an unplaced transaction, and gives undefined if it can be placed. */
export function waits(
  { txns, isVersion }: SerialQuestion,
  { latest, earliest, previous, forced, lastEarliest, isRealtime }: Demands,
  partial: Placement,
  { before }: Assumptions,
): (t: number) => Wait | undefined {
  const { first, mopKind, mopKey, mopAt, writer, itemCount } = txns;
  const isUnplaced = (t: number) => !partial.isPlaced(t);

  /** A read waits for its writer, and then needs its version to be the current one. */
  const waitToRead = (t: number, mop: number): Wait | undefined => {
    const key = mopKey[mop]!;
    const item = lastItem(txns, mop);
    const from = item < 0 ? none : writer[item]!;
    if (from === t) return undefined;
    if (from >= 0 && isUnplaced(from)) return { on: from, because: 'fact' };
    return partial.current(key) === (item < 0 ? itemCount + key : item) ? undefined : 'never';
  };

  /** A write waits for the key's writers that must come earlier, then for the current readers. */
  const waitToWrite = (t: number, item: number, key: number): Wait | undefined => {
    const earlier = partial.writerLeft(key, lastEarliest[item]!, t);
    if (earlier !== none) return { on: earlier, because: 'fact' };
    const version = partial.current(key);
    const on = partial.readerLeft(version, t);
    if (on === none) return undefined;
    return version < itemCount
      ? { on, because: 'unread', writer: writer[version]! }
      : { on, because: 'fact' };
  };

  return (t) => {
    if (isRealtime && latest[partial.front()]! < earliest[t]!)
      return { on: partial.front(), because: 'fact' };
    if (previous.length > 0 && previous[t]! >= 0 && isUnplaced(previous[t]!))
      return { on: previous[t]!, because: 'fact' };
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
