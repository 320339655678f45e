/** The settings of a node's wall clock as `vdso-clock.c` reads them in a process's memory. */
import type { ClockState } from '../../../nodes/sdk/node-clock.ts';
import { nsPerMs } from '../../core/time.ts';

/** since, rate, offset, period: 64-bit numbers. */
export const stateBytes = 4 * 8;
/** There are two states, of which the number of changes selects one. */
export const changesOffset = 2 * stateBytes;
export const settingsBytes = changesOffset + 1;

/** Where the state after this change is. */
export const stateOffset = (changes: number): number => (changes % 2) * stateBytes;

const unitsPerRate = 2 ** 32;

/** `changes` counts how often the clock was changed. */
export function encodeSettings(
  { base, rate, offsetMs, strobePeriodMs }: ClockState,
  changes: number,
): Buffer {
  const bytes = Buffer.alloc(settingsBytes);
  [
    base.trueMs * nsPerMs,
    (rate - 1) * unitsPerRate,
    offsetMs * nsPerMs,
    (strobePeriodMs ?? 0) * nsPerMs,
  ].forEach((value, n) =>
    bytes.writeBigInt64LE(BigInt(Math.round(value)), stateOffset(changes) + n * 8),
  );
  bytes.writeUInt8(changes % 256, changesOffset);
  return bytes;
}

/** `struct settings` of `vdso-clock.c`. */
export type Skew = Readonly<Record<'since' | 'rate' | 'offset' | 'period', bigint>>;

/** The state in use. */
export function skewOf(bytes: Buffer): Skew {
  const begin = stateOffset(bytes.readUInt8(changesOffset));
  const field = (n: number): bigint => bytes.readBigInt64LE(begin + n * 8);
  return { since: field(0), rate: field(1), offset: field(2), period: field(3) };
}

/** The state in use. The bytes have no `epochMs`. */
export function decodeSettings(bytes: Buffer, epochMs: number): ClockState {
  const { since, rate, offset, period } = skewOf(bytes);
  const trueMs = Number(since) / nsPerMs;
  return {
    epochMs,
    base: { trueMs, monotonicMs: trueMs },
    rate: 1 + Number(rate) / unitsPerRate,
    offsetMs: Number(offset) / nsPerMs,
    strobePeriodMs: period === 0n ? null : Number(period) / nsPerMs,
  };
}
