/**
 * Derives the order of each register's versions (Elle §4.3). Reads only show that every version
 * follows the initial one. Anything else must be claimed:
 *
 *     wfr            writes follow reads: a transaction that met 1 and left 2 wrote 2 after 1
 *     sequential     per key, each client's transactions took effect in their order
 *     linearizable   per key, what had completed came before what then began
 *     order          the transactions were committed in the order that is given
 *
 * Each claim is used within one key, between the transactions that touch it: from the version that
 * the earlier one left to the version that the later one met. That orders all versions only if a
 * transaction's own write follows the version it met, so the last three include wfr.
 *
 * *Completed before* is stored as few pairs: those with no transaction in between. A completed
 * transaction is dropped once another one that began after it has completed too, so a key that c
 * clients touch at a time has at most c of them.
 *
 * A touch summarises one transaction's accesses to one key: the version that it `met` first and
 * the one that it `left` (`touches.ts`). Versions from `itemCount` up are the initial ones of the
 * keys. `meter` counts work and bytes of memory, and throws when the check's budget is spent.
 */
import { dataError } from '../../../src/core/errors.ts';
import { indexAt } from '../../../src/core/history/entry-columns.ts';
import type { Meter } from '../../meter.ts';
import type { EdgeList } from '../cycles/graph.ts';
import { mopKinds, outcomeCodes, type Transactions } from '../transactions.ts';
import type { Touches } from './touches.ts';

/** Bits: why one version comes before another. */
export const reasons = { wfr: 1, sequential: 2, linearizable: 4, order: 8, initial: 16 } as const;

export type KeyClaim = 'wfr' | 'sequential' | 'linearizable';
export const claims: readonly KeyClaim[] = ['wfr', 'sequential', 'linearizable'];

export interface Claims {
  readonly keys: readonly KeyClaim[];
  /** Indexes of invocations, in the order in which their transactions were committed. */
  readonly transactionOrder: readonly number[] | undefined;
  /** All transactions, in the assumed order of their versions. */
  readonly writers?: Int32Array | undefined;
}

/** Adds the edges that follow from the claims; none leads from a version to itself. */
export function addVersionEdges(
  txns: Transactions,
  touches: Touches,
  { keys, transactionOrder, writers }: Claims,
  edges: EdgeList,
  meter: Meter,
): void {
  const add = versionAdder(txns, touches, edges);
  if (keys.length > 0 || transactionOrder !== undefined)
    for (let i = 0; i < touches.key.length; i++)
      add(touches.met[i]!, touches.left[i]!, reasons.wfr);
  if (keys.includes('sequential')) {
    // By client and key, the latest touch of a transaction that completed with `ok`.
    const last = new Map<number, number>();
    for (let i = 0; i < touches.key.length; i++) {
      const t = touches.transaction[i]!;
      const clientAndKey = txns.process[t]! * txns.keyNames.length + touches.key[i]!;
      const before = last.get(clientAndKey);
      if (before !== undefined) add(touches.left[before]!, touches.met[i]!, reasons.sequential);
      if (txns.outcome[t] === outcomeCodes.ok) last.set(clientAndKey, i);
      meter.step(8);
    }
  }
  if (keys.includes('linearizable')) addFrontiers(txns, touches, add, meter);
  if (transactionOrder !== undefined) addTransactionOrder(txns, touches, transactionOrder, add);
  if (writers !== undefined) addWritersInOrder(txns, touches, writers, add);
}

type Add = (earlier: number, later: number, reason: number) => void;

function versionAdder({ itemCount }: Transactions, { isVersion }: Touches, edges: EdgeList): Add {
  const isInOrder = (version: number) => version >= itemCount || isVersion[version] === 1;
  return (earlier, later, reason) => {
    if (earlier !== later && isInOrder(earlier) && isInOrder(later))
      edges.add(earlier, later, reason);
  };
}

/**
 * Adds the edges of `linearizable`. Each key's frontier holds the completed touches that no later
 * completed touch has superseded; a new touch follows all of them.
 */
function addFrontiers(txns: Transactions, touches: Touches, add: Add, meter: Meter): void {
  const { invoke, complete, outcome, keyNames } = txns;
  // By key, the touches of `ok` transactions that had not completed at the latest invocation.
  const running: number[][] = Array.from(keyNames, () => []);
  const frontier: number[][] = Array.from(keyNames, () => []);
  const completeOf = (touch: number) => complete[touches.transaction[touch]!]!;
  for (let i = 0; i < touches.key.length; i++) {
    const key = touches.key[i]!;
    const t = touches.transaction[i]!;
    const began = invoke[t]!;
    // Move those that completed before `t` began to the frontier. Each supersedes the touches that
    // had completed before it began.
    const done = running[key]!.filter((each) => completeOf(each) < began);
    if (done.length > 0) {
      running[key] = running[key]!.filter((each) => completeOf(each) >= began);
      for (const each of done.toSorted((a, b) => completeOf(a) - completeOf(b))) {
        const since = invoke[touches.transaction[each]!]!;
        frontier[key] = frontier[key]!.filter((earlier) => completeOf(earlier) >= since);
        frontier[key].push(each);
      }
    }
    for (const earlier of frontier[key]!)
      add(touches.left[earlier]!, touches.met[i]!, reasons.linearizable);
    meter.step(1 + running[key]!.length + frontier[key]!.length);
    if (outcome[t] === outcomeCodes.ok) running[key]!.push(i);
  }
}

/** Adds the edges of `order`: chains the touches of each key in the given order of commits. */
function addTransactionOrder(
  txns: Transactions,
  touches: Touches,
  transactionOrder: readonly number[],
  add: Add,
): void {
  const rank = new Map(transactionOrder.map((invocation, i) => [invocation, i]));
  const invoked = new Set(Array.from(txns.invoke, (position) => indexAt(txns, position)));
  const other = transactionOrder.find((index) => !invoked.has(index));
  if (other !== undefined)
    throw dataError(`transactionOrder: entry ${other} does not invoke a transaction`);
  const rankOf = (touch: number) =>
    rank.get(indexAt(txns, txns.invoke[touches.transaction[touch]!]!));
  const ranked = [...touches.key.keys()].filter((touch) => rankOf(touch) !== undefined);
  const last = new Map<number, number>();
  for (const touch of ranked.toSorted((a, b) => rankOf(a)! - rankOf(b)!)) {
    const before = last.get(touches.key[touch]!);
    if (before !== undefined) add(touches.left[before]!, touches.met[touch]!, reasons.order);
    last.set(touches.key[touch]!, touch);
  }
}

/** Chains the versions of each key in the assumed order of their writers. */
function addWritersInOrder(
  { first, mopKind, mopKey, mopAt, keyNames }: Transactions,
  { isVersion }: Touches,
  writers: Int32Array,
  add: Add,
): void {
  const last = new Int32Array(keyNames.length).fill(-1);
  for (const t of writers)
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      if (mopKind[mop] !== mopKinds.write || isVersion[mopAt[mop]!] === 0) continue;
      const before = last[mopKey[mop]!]!;
      if (before >= 0) add(before, mopAt[mop]!, reasons.order);
      last[mopKey[mop]!] = mopAt[mop]!;
    }
}
