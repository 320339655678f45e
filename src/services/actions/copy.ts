/** Copies the results of hooks and queries, so that an action cannot change them for later ones. */
import { isDeepStrictEqual } from 'node:util';

/** Returns a deep copy, or the value itself if it contains functions or instances of classes. */
export function copyOf<T>(value: T): T {
  try {
    const copy = structuredClone(value);
    return isDeepStrictEqual(copy, value) ? copy : value;
  } catch {
    return value;
  }
}
