/**
 * Builds the input for the weak levels: sessions, and which transaction read from which. No order
 * of versions is needed.
 *
 * Only transactions that happened count. A session is the ordered transactions of one client. A
 * transaction of unknown end that was not its client's last is a separate session, because it may
 * have taken effect after those that followed. Before all sessions there is an initial transaction,
 * number `count`, which wrote the values that are read as nothing.
 */
import { firstWhere } from '../../../src/core/data/sorted.ts';
import type { Meter } from '../../meter.ts';
import { lastItem, mopKinds, outcomeCodes, type Transactions } from '../transactions.ts';

export interface Sessions {
  /** The number of transactions, including those that did not happen. */
  readonly count: number;
  /** The transactions of each session, in order. */
  readonly sessions: readonly (readonly number[])[];
  /**
   * Reads from other transactions: the start of each transaction's reads, then the key and the
   * writer of each.
   */
  readonly readFirst: Int32Array;
  readonly readKey: Int32Array;
  readonly readFrom: Int32Array;
  /** The keys that each transaction writes, ascending and without duplicates. */
  readonly writeFirst: Int32Array;
  readonly writeKey: Int32Array;
}

/**
 * `known` is 1 for each transaction that is known to have happened. A mop (micro-operation) is one
 * read or write, and an item is the number of a written value.
 */
export function sessionsOf(txns: Transactions, known: Uint8Array, meter: Meter): Sessions {
  const { count, first, mopKind, mopKey, writer } = txns;
  meter.take(mopKind.length * 12 + count * 16);
  const readFirst = new Int32Array(count + 1);
  const writeFirst = new Int32Array(count + 1);
  const readKey = new Int32Array(mopKind.length);
  const readFrom = new Int32Array(mopKind.length);
  const writeKey = new Int32Array(mopKind.length);
  const lastWriter = new Int32Array(txns.keyNames.length).fill(-1);
  let reads = 0;
  let writes = 0;
  for (let t = 0; t < count; t++) {
    const begin = writes;
    const end = known[t] === 1 ? first[t + 1]! : first[t]!; // Empty if it did not happen.
    for (let mop = first[t]!; mop < end; mop++) {
      const key = mopKey[mop]!;
      if (mopKind[mop] === mopKinds.write) {
        if (lastWriter[key] !== t) writeKey[writes++] = key;
        lastWriter[key] = t;
      } else if (mopKind[mop] === mopKinds.read) {
        const item = lastItem(txns, mop);
        const from = item < 0 ? count : writer[item]!;
        // Skip reads of own writes, of values never written, and from writers that did not happen.
        if (from === t || from < 0 || (from < count && known[from] === 0)) continue;
        readKey[reads] = key;
        readFrom[reads++] = from;
      }
    }
    if (writes > begin + 1) writeKey.subarray(begin, writes).sort();
    readFirst[t + 1] = reads;
    writeFirst[t + 1] = writes;
    meter.step(first[t + 1]! - first[t]!);
  }
  const sessions = groupIntoSessions(txns, known);
  return { count, sessions, readFirst, readKey, readFrom, writeFirst, writeKey };
}

function groupIntoSessions(txns: Transactions, known: Uint8Array): number[][] {
  const byProcess: number[][] = txns.processNames.map(() => []);
  for (let t = 0; t < txns.count; t++) if (known[t] === 1) byProcess[txns.process[t]!]!.push(t);
  return byProcess.flatMap((session) => {
    const isSeparate = (t: number) => txns.outcome[t] !== outcomeCodes.ok && t !== session.at(-1);
    const separate = session.filter(isSeparate);
    return [session.filter((t) => !isSeparate(t))].concat(separate.map((t) => [t]));
  });
}

/** Whether `t` writes the key, by binary search. The initial transaction writes every key. */
export function writes({ writeFirst, writeKey, count }: Sessions, t: number, key: number): boolean {
  if (t === count) return true;
  const end = writeFirst[t + 1]!;
  const index = firstWhere(writeFirst[t]!, end, (i) => writeKey[i]! >= key);
  return index < end && writeKey[index] === key;
}

/** `earlier` must be committed before `later`, because `reader` read `key` from `later`. */
export type Infer = (earlier: number, later: number, reader: number, key: number) => void;
