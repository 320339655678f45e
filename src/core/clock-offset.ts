/**
 * Measures how far another monotonic clock is from this process's. Containers have another one if
 * Docker runs in a virtual machine, as on a Mac, or on another host.
 */
import { trueTimeNow } from './time.ts';

const readings = 5;

/**
 * Returns what must be added to the other clock's times to get true time. The error is at most half
 * of the quickest call. It is exactly 0 if the two clocks may be one.
 */
export async function clockOffsetNs(
  readOtherNs: () => Promise<number>,
  readOwnNs: () => number = trueTimeNow,
): Promise<number> {
  let leastNs = -Infinity;
  let mostNs = Infinity;
  // The other clock is read between our two readings, so each call bounds the offset.
  for (let reading = 0; reading < readings; reading++) {
    const beforeNs = readOwnNs();
    const otherNs = await readOtherNs();
    const afterNs = readOwnNs();
    leastNs = Math.max(leastNs, beforeNs - otherNs);
    mostNs = Math.min(mostNs, afterNs - otherNs);
  }
  return leastNs <= 0 && mostNs >= 0 ? 0 : Math.round((leastNs + mostNs) / 2);
}
