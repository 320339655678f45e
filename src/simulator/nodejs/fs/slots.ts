/**
 * Parses the overloads of `fs.read` and `fs.write` into a slot: the part of a buffer to use, and
 * the position in the file.
 */
import { invalidType, withCode } from './arguments.ts';

export interface Slot {
  readonly buffer: ArrayBufferView;
  /** A view of the chosen part of `buffer`. */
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

/** The size of the buffer that a read allocates if the caller passes none. */
const defaultBytes = 16_384;

/**
 * Accepts `buffer, offset, length, position`, `buffer, options` or, for reads, `options` or
 * nothing.
 */
export function slotOf([first, second, length, position]: readonly unknown[]): Slot {
  const isBuffer = ArrayBuffer.isView(first);
  const optionsOrOffset = (isBuffer ? second : first) as SlotOptions | number | null | undefined;
  const slotOptions: SlotOptions =
    typeof optionsOrOffset === 'object' && optionsOrOffset !== null
      ? optionsOrOffset
      : { offset: optionsOrOffset ?? 0, length: length as number, position: position as number };
  const buffer = isBuffer ? first : (slotOptions.buffer ?? Buffer.alloc(defaultBytes));
  if (!ArrayBuffer.isView(buffer))
    throw invalidType('buffer', 'an instance of Buffer, TypedArray, or DataView', buffer);
  const offset = slotOptions.offset ?? 0;
  const available = buffer.byteLength - offset;
  const used = slotOptions.length ?? available;
  requireInRange('offset', offset, buffer.byteLength);
  requireInRange('length', used, available);
  return {
    buffer,
    bytes: Buffer.from(buffer.buffer, buffer.byteOffset + offset, used),
    position: positionOf(slotOptions.position),
  };
}

/** Parses a position argument. Null, -1 and the like mean the current position: undefined. */
export const positionOf = (position: unknown): number | undefined =>
  (typeof position === 'number' || typeof position === 'bigint') && position >= 0
    ? Number(position)
    : undefined;

function requireInRange(name: string, value: number, max: number): void {
  if (value >= 0 && value <= max) return;
  const allowedRange = value < 0 ? `>= 0 && <= ${Number.MAX_SAFE_INTEGER}` : `<= ${max}`;
  const message = `The value of "${name}" is out of range. It must be ${allowedRange}. Received ${value}`;
  throw withCode(new RangeError(message), 'ERR_OUT_OF_RANGE');
}
