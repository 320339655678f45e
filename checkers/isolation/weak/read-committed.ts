/**
 * Infers the commit order that read committed requires, by the axiom of Biswas & Enea (OOPSLA 2019)
 * and the algorithm of AWDIT (Møldrup & Pavlogiannis, PLDI 2025, §4). If a transaction has read
 * from t2, and then reads from t1 a key x that t2 also wrote, t1 was committed later than t2.
 *
 *     t3: read y from t2, read x from t1, and t2 writes x     t2 was committed before t1
 *
 * Reads are processed from last to first. Among the later reads only the first of each key matters,
 * because by the same axiom its writer precedes the writers of the others; if it is from t2 itself,
 * the next one from another writer is used. Of the two sets of keys, those that t2 writes and those
 * read later, the smaller one is iterated: that bounds the time by O(n^1.5).
 *
 * Transaction number `count` is a virtual one that wrote the initial values. `readFirst` and
 * `writeFirst` give where each transaction's reads and written keys begin. `infer(t2, t1, t3,
 * key)` reports one inferred order.
 */
import type { Meter } from '../../meter.ts';
import { type Infer, type Sessions, writes } from './sessions.ts';

export function inferReadCommitted(all: Sessions, keys: number, infer: Infer, meter: Meter): void {
  const { count, readFirst, readKey, readFrom, writeFirst, writeKey } = all;
  // By key: the writer of the next read after the current position, and the next one from another
  // writer.
  const nearest = new Int32Array(keys).fill(-1);
  const second = new Int32Array(keys).fill(-1);
  // By writer, t3's first read from it. Only that one is checked, since it has the most later
  // reads.
  const firstRead = new Int32Array(count + 1);
  for (let t3 = 0; t3 < count; t3++) {
    const begin = readFirst[t3]!;
    const end = readFirst[t3 + 1]!;
    for (let read = end - 1; read >= begin; read--) firstRead[readFrom[read]!] = read;
    const keysReadLater: number[] = [];
    for (let read = end - 1; read >= begin; read--) {
      const t2 = readFrom[read]!;
      const inferForKey = (key: number) => {
        const t1 = nearest[key] === t2 ? second[key]! : nearest[key]!;
        if (t1 >= 0) infer(t2, t1, t3, key);
      };
      if (firstRead[t2] === read && t2 !== count) {
        const written = writeFirst[t2 + 1]! - writeFirst[t2]!;
        meter.step(Math.min(written, keysReadLater.length) + 1);
        if (written <= keysReadLater.length)
          for (let i = writeFirst[t2]!; i < writeFirst[t2 + 1]!; i++) inferForKey(writeKey[i]!);
        else for (const key of keysReadLater) if (writes(all, t2, key)) inferForKey(key);
      }
      // Record this read for the earlier ones.
      const key = readKey[read]!;
      if (nearest[key]! < 0) keysReadLater.push(key);
      if (nearest[key] === t2) continue;
      second[key] = nearest[key]!;
      nearest[key] = t2;
    }
    for (const key of keysReadLater) nearest[key] = second[key] = -1;
  }
}
