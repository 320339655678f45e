/**
 * Bounds when each transaction can have committed. The latest moment is its completion, or that of
 * a transaction which read its writes. The earliest is its invocation, or that of a transaction
 * whose writes it read.
 *
 * Times are positions of entries in the history. `reads.saw` is the value that each read returned,
 * or -1 for nothing, and `writer` maps a value to the transaction that wrote it.
 */
import type { Reads, Transactions } from './transactions.ts';

/**
 * By transaction, the position of the entry before which it committed; `never` if it neither
 * completed nor was read.
 */
export function latestCommitsOf(
  { count, complete, writer }: Transactions,
  reads: Reads,
): Int32Array {
  const latest = new Int32Array(count);
  for (let t = 0; t < count; t++) latest[t] = complete[t]! < 0 ? never : complete[t]!;
  // Readers mostly follow writers, so one backward pass finds nearly all.
  for (let pass = 0, changed = true; changed && pass < passesMax; pass++) {
    changed = false;
    for (let read = reads.count - 1; read >= 0; read--) {
      const writtenBy = reads.saw[read]! < 0 ? -1 : writer[reads.saw[read]!]!;
      const readerCommit = latest[reads.transaction[read]!]!;
      if (writtenBy < 0 || readerCommit >= latest[writtenBy]!) continue;
      latest[writtenBy] = readerCommit;
      changed = true;
    }
  }
  return latest;
}

/** By transaction, the position of the entry after which it committed. */
export function earliestCommitsOf(
  { count, invoke, writer }: Transactions,
  reads: Reads,
): Int32Array {
  const earliest = invoke.slice(0, count);
  for (let pass = 0, changed = true; changed && pass < passesMax; pass++) {
    changed = false;
    for (let read = 0; read < reads.count; read++) {
      const writtenBy = reads.saw[read]! < 0 ? -1 : writer[reads.saw[read]!]!;
      const reader = reads.transaction[read]!;
      if (writtenBy < 0 || earliest[writtenBy]! <= earliest[reader]!) continue;
      earliest[reader] = earliest[writtenBy]!;
      changed = true;
    }
  }
  return earliest;
}

/** Limits the propagation along chains of reads. Stopping early leaves the bounds looser. */
const passesMax = 8;
const never = 2 ** 31 - 1;

/** Sorts the transactions by latest commit, then by number, with a counting sort. */
export function inCommitOrder(latest: Int32Array): Int32Array {
  let last = 0;
  for (let t = 0; t < latest.length; t++)
    if (latest[t] !== never && latest[t]! > last) last = latest[t]!;
  // There is a bucket for each position up to `last`, and bucket `last + 1` for `never`. Counts are
  // stored one index higher, so that the running sums give the start of each bucket.
  const offsets = new Int32Array(last + 3);
  for (let t = 0; t < latest.length; t++) offsets[Math.min(latest[t]!, last + 1) + 1]!++;
  for (let i = 1; i < offsets.length; i++) offsets[i]! += offsets[i - 1]!;
  const sorted = new Int32Array(latest.length);
  for (let t = 0; t < latest.length; t++) sorted[offsets[Math.min(latest[t]!, last + 1)]!++] = t;
  return sorted;
}
