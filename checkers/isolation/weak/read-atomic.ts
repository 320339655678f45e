/**
 * Infers the commit order that read atomic requires, by the axiom of Biswas & Enea (OOPSLA 2019)
 * and the algorithm of AWDIT (PLDI 2025, §4). If a transaction precedes t3 in its session, or t3
 * read from it, t3 must see its writes or later ones.
 *
 *     t3 reads x from t1, and t2 writes x, t2 ≠ t1     t2 was committed before t1, if
 *                                                      t2 came before t3 in its session, or t3 read
 *                                                      from t2
 *
 * In a session only the last writer of x before t3 matters. A transaction that reads one key from
 * two others has already been reported.
 *
 * A session is the sequence of one client's transactions. Transaction number `count` is a virtual
 * one that wrote the initial values. `readFirst` and `writeFirst` give where each transaction's
 * reads and written keys begin. `infer(t2, t1, t3, key)` reports one inferred order.
 */
import type { Meter } from '../../meter.ts';
import { type Infer, type Sessions, writes } from './sessions.ts';

export function inferReadAtomic(all: Sessions, keys: number, infer: Infer, meter: Meter): void {
  const { readFirst, readKey, readFrom, writeFirst, writeKey, count, sessions } = all;
  // By key: its last writer in this session, its last reader, and the writer that this reader saw.
  const lastWriter = new Int32Array(keys).fill(-1);
  const readBy = new Int32Array(keys).fill(-1);
  const source = new Int32Array(keys);
  for (const session of sessions) {
    for (const t3 of session) {
      const begin = readFirst[t3]!;
      const end = readFirst[t3 + 1]!;
      // Case 1: t2 came before t3 in its session.
      for (let read = begin; read < end; read++) {
        const key = readKey[read]!;
        const t1 = readFrom[read]!;
        readBy[key] = t3;
        source[key] = t1;
        const t2 = lastWriter[key]!;
        if (t2 >= 0 && t2 !== t1) infer(t2, t1, t3, key);
      }
      // Case 2: t3 read from t2. Find the keys that t2 writes and t3 reads, by iterating over the
      // smaller of the two sets.
      for (let read = begin; read < end; read++) {
        const t2 = readFrom[read]!;
        if (t2 === count) continue;
        const inferForKey = (key: number) => {
          if (readBy[key] === t3 && source[key] !== t2) infer(t2, source[key]!, t3, key);
        };
        const written = writeFirst[t2 + 1]! - writeFirst[t2]!;
        meter.step(Math.min(written, end - begin) + 1);
        if (written <= end - begin)
          for (let i = writeFirst[t2]!; i < writeFirst[t2 + 1]!; i++) inferForKey(writeKey[i]!);
        else
          for (let i = begin; i < end; i++)
            if (writes(all, t2, readKey[i]!)) inferForKey(readKey[i]!);
      }
      for (let i = writeFirst[t3]!; i < writeFirst[t3 + 1]!; i++) lastWriter[writeKey[i]!] = t3;
    }
    // Reset for the next session.
    for (const t of session)
      for (let i = writeFirst[t]!; i < writeFirst[t + 1]!; i++) lastWriter[writeKey[i]!] = -1;
  }
}
