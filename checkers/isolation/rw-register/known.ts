/**
 * Finds the transactions that are known to have happened: those that were `ok` and, transitively,
 * those of unknown outcome whose writes a known transaction read.
 */
import { mopKinds, outcomeCodes, type Transactions } from '../transactions.ts';

/**
 * Returns 1 for each such transaction. `info` is the unknown outcome, and a mop is a
 * micro-operation: one read or write.
 */
export function knownToHaveHappened({
  count,
  outcome,
  first,
  mopKind,
  mopLength,
  mopAt,
  found,
  writer,
}: Transactions) {
  const known = new Uint8Array(count);
  const pending: number[] = [];
  const markWritersReadBy = (t: number) => {
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      if (mopKind[mop] !== mopKinds.read || mopLength[mop] === 0) continue;
      // The writer of the value that this read returned, or -1.
      const other = writer[found[mopAt[mop]!]!]!;
      if (other < 0 || known[other] === 1 || outcome[other] !== outcomeCodes.info) continue;
      known[other] = 1;
      pending.push(other);
    }
  };
  for (let t = 0; t < count; t++) known[t] = outcome[t] === outcomeCodes.ok ? 1 : 0;
  for (let t = 0; t < count; t++) if (outcome[t] === outcomeCodes.ok) markWritersReadBy(t);
  for (let t = pending.pop(); t !== undefined; t = pending.pop()) markWritersReadBy(t);
  return known;
}
