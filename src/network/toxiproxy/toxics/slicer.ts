/**
 * slicer: cuts chunks into slices of about `average_size` ± `size_variation` bytes, `delay`
 * microseconds apart.
 *
 * A chunk is repeatedly split into rough halves until its parts are small enough, so that the first
 * and last slices are like the others.
 */
import type { Random } from '../../../core/random.ts';
import { nowMs, toxicKind } from './toxic.ts';

const usPerMs = 1000;

export const slicer = toxicKind({
  fields: ['average_size', 'size_variation', 'delay'],
  problemOf({ average_size, size_variation }) {
    if (average_size <= 0) return 'average_size must be greater than 0';
    if (size_variation >= 0 && size_variation <= average_size) return undefined;
    return 'size_variation must be at least 0 and at most average_size';
  },
  pipe: () => async (stub, attributes, random) => {
    for await (const chunk of stub) {
      for (const data of slices(chunk.data, attributes, random)) {
        await stub.write({ data, atMs: chunk.atMs });
        await stub.sleepUntil(nowMs() + attributes.delay / usPerMs);
      }
    }
  },
});

/** The slices, in order; joined they are the given bytes, and none is empty. */
export function slices(
  data: Buffer,
  size: { readonly average_size: number; readonly size_variation: number },
  random: Random,
): Buffer[] {
  const variation = Math.max(0, size.size_variation);
  const bytesMax = Math.max(1, size.average_size + variation);
  const halve = (part: Buffer): Buffer[] => {
    if (part.length <= bytesMax) return [part];
    const shift = variation > 0 ? random.integer(-variation, variation - 1) : 0;
    const middle = Math.floor(part.length / 2) + shift;
    const splitAt = Math.min(part.length - 1, Math.max(1, middle));
    return [...halve(part.subarray(0, splitAt)), ...halve(part.subarray(splitAt))];
  };
  return halve(data);
}
