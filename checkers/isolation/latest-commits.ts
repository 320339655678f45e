/**
 * Bounds when each transaction can have committed. The latest moment is its completion, or that of
 * a transaction which read its writes. The earliest is its invocation, or that of a transaction
 * whose writes it read.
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
      const from = reads.saw[read]! < 0 ? -1 : writer[reads.saw[read]!]!;
      const commit = latest[reads.transaction[read]!]!;
      if (from < 0 || commit >= latest[from]!) continue;
      latest[from] = commit;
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
      const from = reads.saw[read]! < 0 ? -1 : writer[reads.saw[read]!]!;
      const reader = reads.transaction[read]!;
      if (from < 0 || earliest[from]! <= earliest[reader]!) continue;
      earliest[reader] = earliest[from]!;
      changed = true;
    }
  }
  return earliest;
}

const passesMax = 8;
const never = 2 ** 31 - 1;

/** Sorts the transactions by latest commit, then by number, with a counting sort. */
export function inCommitOrder(latest: Int32Array): Int32Array {
  let last = 0;
  for (let t = 0; t < latest.length; t++)
    if (latest[t] !== never && latest[t]! > last) last = latest[t]!;
  const offsets = new Int32Array(last + 3);
  for (let t = 0; t < latest.length; t++) offsets[Math.min(latest[t]!, last + 1) + 1]!++;
  for (let i = 1; i < offsets.length; i++) offsets[i]! += offsets[i - 1]!;
  const sorted = new Int32Array(latest.length);
  for (let t = 0; t < latest.length; t++) sorted[offsets[Math.min(latest[t]!, last + 1)]!++] = t;
  return sorted;
}
