/** The part of a buffer that a read or write uses, in all ways to say it. */
import { invalidType, withCode } from './arguments.ts';

export interface Slot {
  readonly buffer: ArrayBufferView;
  readonly bytes: Buffer;
  /** Undefined is the file's current position. */
  readonly position: number | undefined;
}

interface SlotOptions {
  readonly buffer?: ArrayBufferView;
  readonly offset?: number | null;
  readonly length?: number | null;
  readonly position?: number | bigint | null;
}

const defaultBytes = 16_384;

/** `buffer, offset, length, position`, `buffer, options` or, for reads, `options` or nothing. */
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
  inRange('offset', offset, buffer.byteLength);
  inRange('length', used, available);
  return {
    buffer,
    bytes: Buffer.from(buffer.buffer, buffer.byteOffset + offset, used),
    position: positionOf(chosen.position),
  };
}

export const positionOf = (given: unknown): number | undefined =>
  (typeof given === 'number' || typeof given === 'bigint') && given >= 0
    ? Number(given)
    : undefined;

function inRange(name: string, value: number, max: number): void {
  if (value >= 0 && value <= max) return;
  const bound = value < 0 ? `>= 0 && <= ${Number.MAX_SAFE_INTEGER}` : `<= ${max}`;
  const message = `The value of "${name}" is out of range. It must be ${bound}. Received ${value}`;
  throw withCode(new RangeError(message), 'ERR_OUT_OF_RANGE');
}
