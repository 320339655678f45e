/** Completes the queue's jobs. Only refused connections count towards its bug, not timeouts. */
import { callQueue } from './call-queue.ts';

const refusedMsMax = process.env['BUG'] === 'gives-up' ? 12_000 : Infinity;
let refusedSinceMs: number | undefined;
let state: 'idle' | 'polling' | 'closed' = 'idle';

async function poll(): Promise<void> {
  state = 'polling';
  try {
    const ids = (await callQueue({ type: 'list-waiting' })) as number[];
    refusedSinceMs = undefined;
    if (ids.length > 0) await callQueue({ type: 'complete', ids });
  } catch (error) {
    refusedSinceMs = isRefusal(error) ? (refusedSinceMs ?? performance.now()) : undefined;
  }
  const refusedMs = refusedSinceMs === undefined ? 0 : performance.now() - refusedSinceMs;
  state = refusedMs > refusedMsMax ? 'closed' : 'idle';
  if (state === 'closed') console.error('too many refused connections: giving up');
}

const isRefusal = (error: unknown): boolean =>
  (error as { cause?: { code?: string } }).cause?.code === 'ECONNREFUSED';

setInterval(() => {
  if (state === 'idle') void poll();
}, 100);
