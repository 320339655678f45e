/**
 * Parses the overloads of `fs.read` and `fs.write` into a slot: the part of a buffer to use, and
 * the position in the file.
 */
import { invalidType, withCode } from './arguments.ts';

export interface Slot {
  readonly buffer: ArrayBufferView;
  readonly bytes: Buffer;
  /** Undefined for the file's current position. */
  readonly position: number | undefined;
}

interface SlotOptions {
  readonly buffer?: ArrayBufferView;
  readonly offset?: number | null;
  readonly length?: number | null;
  readonly position?: number | bigint | null;
}

const defaultBytes = 16_384;

/**
 * Accepts `buffer, offset, length, position`, `buffer, options` or, for reads, `options` or
 * nothing.
 */
export function slotOf([first, second, length, position]: readonly unknown[]): Slot {
  const isBuffer = ArrayBuffer.isView(first);
  const options = (isBuffer ? second : first) as SlotOptions | number | null | undefined;
  const chosen: SlotOptions =
    typeof options === 'object' && options !== null
      ? options
      : { offset: options ?? 0, length: length as number, position: position as number };
  const buffer = isBuffer ? first : (chosen.buffer ?? Buffer.alloc(defaultBytes));
  if (!ArrayBuffer.isView(buffer))
    throw invalidType('buffer', 'an instance of Buffer, TypedArray, or DataView', buffer);
  const offset = chosen.offset ?? 0;
  const available = buffer.byteLength - offset;
  const used = chosen.length ?? available;
  requireInRange('offset', offset, buffer.byteLength);
  requireInRange('length', used, available);
  return {
    buffer,
    bytes: Buffer.from(buffer.buffer, buffer.byteOffset + offset, used),
    position: positionOf(chosen.position),
  };
}

export const positionOf = (position: unknown): number | undefined =>
  (typeof position === 'number' || typeof position === 'bigint') && position >= 0
    ? Number(position)
    : undefined;

function requireInRange(name: string, value: number, max: number): void {
  if (value >= 0 && value <= max) return;
  const bound = value < 0 ? `>= 0 && <= ${Number.MAX_SAFE_INTEGER}` : `<= ${max}`;
  const message = `The value of "${name}" is out of range. It must be ${bound}. Received ${value}`;
  throw withCode(new RangeError(message), 'ERR_OUT_OF_RANGE');
}
