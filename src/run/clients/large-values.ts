/**
 * Pads the values that a session writes to a given size, and strips the padding from those it
 * reads, so that the store holds large values while the history stays small. A value that comes
 * back with any other padding is not unwrapped, so the checkers see one that was never written.
 */
import { hash32 } from '../../core/random.ts';
import type { Session, Value } from '../../core/seams/system.ts';

interface KeyValueCalls {
  get?(key: string, signal: AbortSignal): Promise<Value>;
  put?(key: string, value: Value, signal: AbortSignal): Promise<unknown>;
  'compare-and-set'?(key: string, from: Value, to: Value, signal: AbortSignal): Promise<unknown>;
}

const prefix = 'dsp:';

export function withLargeValues(session: Session<KeyValueCalls>, bytes: number): Session {
  // The format is `dsp:<JSON>:<filler>`. The filler repeats a hash of the value, and has no colon.
  const padded = (value: Value): Value => {
    const start = `${prefix}${JSON.stringify(value)}:`;
    if (value === null || start.length > bytes) return value;
    return start.padEnd(bytes, hash32(start).toString(36));
  };
  const unpadded = (stored: Value): Value => {
    if (typeof stored !== 'string' || !stored.startsWith(prefix)) return stored;
    try {
      const value = JSON.parse(stored.slice(prefix.length, stored.lastIndexOf(':'))) as Value;
      return padded(value) === stored ? value : stored;
    } catch {
      return stored;
    }
  };
  return withStoredValues(session, { encode: padded, decode: unpadded });
}

interface ValueCodec {
  readonly encode: (value: Value, key: string) => Value;
  readonly decode: (stored: Value, key: string) => Value;
}

/** Converts the values of registers on their way to the store and back. */
export function withStoredValues(
  session: Session<KeyValueCalls>,
  { encode, decode }: ValueCodec,
): Session {
  const large: Required<KeyValueCalls> = {
    get: async (key, signal) => decode(await session.get!(key, signal), key),
    put: (key, value, signal) => session.put!(key, encode(value, key), signal),
    'compare-and-set': (key, from, to, signal) =>
      session['compare-and-set']!(key, encode(from, key), encode(to, key), signal),
  };
  return { ...session, ...Object.fromEntries(Object.entries(large).filter(([f]) => f in session)) };
}
