/** Protects data from an action that changes it in place. */
import { isDeepStrictEqual } from 'node:util';

/** A deep copy, or the value itself if it has functions or instances of classes. */
export function copyOf<T>(value: T): T {
  try {
    const copy = structuredClone(value);
    return isDeepStrictEqual(copy, value) ? copy : value;
  } catch {
    return value;
  }
}
