/**
 * bandwidth: at most `rate` kilobytes (1000 bytes) a second.
 *
 * A chunk that takes longer than a tenth of a second is sent in pieces of a tenth of a second each.
 * The next wait compensates for a late timer. A rate of 0 or less means no limit.
 */
import { type Chunk, nowMs, type Stub, toxicKind } from './toxic.ts';

const pieceMs = 100;

export const bandwidth = toxicKind({
  fields: ['rate'],
  pipe:
    () =>
    async (stub, { rate }) => {
      // The waiting time that carries over to the next chunk; negative after a late timer.
      let owedMs = 0;
      for await (const chunk of stub) {
        if (rate > 0) owedMs = await trickle(stub, chunk, rate, owedMs);
        else await stub.write(chunk);
      }
    },
});

/**
 * Sends one chunk at the given rate (kilobytes a second are bytes a millisecond). Returns how much
 * of its time is left to wait, negative if late.
 */
async function trickle(
  stub: Stub,
  chunk: Chunk,
  bytesPerMs: number,
  owedMs: number,
): Promise<number> {
  const pieceBytes = bytesPerMs * pieceMs;
  let { data } = chunk;
  let waitMs = owedMs + data.length / bytesPerMs;
  for (; data.length > pieceBytes; data = data.subarray(pieceBytes)) {
    await stub.sleepUntil(nowMs() + pieceMs);
    await stub.write({ data: data.subarray(0, pieceBytes), atMs: chunk.atMs });
    waitMs -= pieceMs;
  }
  const startMs = nowMs();
  await stub.sleepUntil(startMs + waitMs);
  const waitedMs = nowMs() - startMs;
  await stub.write({ data, atMs: chunk.atMs });
  return waitMs - waitedMs;
}
