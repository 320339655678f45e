/**
 * latency: every chunk arrives `latency` ± `jitter` milliseconds after it was sent, in order.
 *
 * The delay counts from when the chunk was read from the socket, so chunks wait concurrently and
 * the rate is not reduced. The delay is added to the chunk's time, so that delays of several toxics
 * add up.
 */
import type { Random } from '../../../core/random.ts';
import { nowMs, toxicKind } from './toxic.ts';

export const latency = toxicKind({
  fields: ['latency', 'jitter'],
  bufferChunks: 1024,
  pipe:
    () =>
    async (stub, { latency, jitter }, random) => {
      for await (const chunk of stub) {
        const waitMs = drawDelayMs(latency, jitter, random) - (nowMs() - chunk.atMs);
        await stub.sleepUntil(nowMs() + waitMs);
        await stub.write({ data: chunk.data, atMs: chunk.atMs + waitMs });
      }
    },
});

/** Uniformly between latency − jitter (included) and latency + jitter (excluded). */
function drawDelayMs(latencyMs: number, jitterMs: number, random: Random): number {
  return jitterMs > 0 ? latencyMs + random.integer(-jitterMs, jitterMs - 1) : latencyMs;
}
