/** Detects histories that read only the initial state. Any system passes those. */
import type { Operation } from '../../src/core/history/operation.ts';

export const noWriteToRead = 'no read came after an acknowledged write';

/** Whether a successful read ended after a successful write began. Any non-write is a read. */
export function readsFollowWrite(operations: readonly Operation[]): boolean {
  const ok = operations.filter(({ outcome }) => outcome === 'ok');
  const writtenFrom = ok.find(({ f }) => f === 'write')?.invokeIndex ?? Infinity;
  return ok.some(({ f, completeIndex }) => f !== 'write' && completeIndex! > writtenFrom);
}
