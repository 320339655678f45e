/**
 * Measures the offset of another monotonic clock from this process's. Containers have a different
 * clock if Docker runs in a virtual machine, as on a Mac, or on another host.
 */
import { trueTimeNow } from './time.ts';

const readings = 5;

/**
 * Returns what must be added to the other clock's times to get this process's. The error is at most
 * half of the fastest call. The result is exactly 0 if the two clocks may be the same.
 */
export async function clockOffsetNs(
  readOtherNs: () => Promise<number>,
  readOwnNs: () => number = trueTimeNow,
): Promise<number> {
  let lowerBoundNs = -Infinity;
  let upperBoundNs = Infinity;
  // The other clock is read between our two readings, so each call bounds the offset.
  for (let reading = 0; reading < readings; reading++) {
    const beforeNs = readOwnNs();
    const otherNs = await readOtherNs();
    const afterNs = readOwnNs();
    lowerBoundNs = Math.max(lowerBoundNs, beforeNs - otherNs);
    upperBoundNs = Math.min(upperBoundNs, afterNs - otherNs);
  }
  return lowerBoundNs <= 0 && upperBoundNs >= 0 ? 0 : Math.round((lowerBoundNs + upperBoundNs) / 2);
}
