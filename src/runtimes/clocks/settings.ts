/**
 * Encodes the skew of a node's wall clock in the binary layout that `vdso-clock.c` reads from a
 * process's memory.
 */
import type { ClockState } from '../../../nodes/sdk/node-clock.ts';
import { nsPerMs } from '../../core/time.ts';

/** A state has four 64-bit fields: since, rate, offset and period. */
export const stateBytes = 4 * 8;
/** The state is double-buffered. A counter of changes follows the two copies and selects one. */
export const changesOffset = 2 * stateBytes;
export const settingsBytes = changesOffset + 1;

/** The offset of the copy that is active after this many changes. */
export const stateOffset = (changes: number): number => (changes % 2) * stateBytes;

/** The rate is stored as its difference from 1, in fixed point with 32 fractional bits. */
const unitsPerRate = 2 ** 32;

/** `changes` counts how often the clock was changed. */
export function encodeSettings(
  { base, rate, offsetMs, strobePeriodMs }: ClockState,
  changes: number,
): Buffer {
  const bytes = Buffer.alloc(settingsBytes);
  const fields = [
    base.trueMs * nsPerMs,
    (rate - 1) * unitsPerRate,
    offsetMs * nsPerMs,
    (strobePeriodMs ?? 0) * nsPerMs,
  ];
  for (const [n, value] of fields.entries())
    bytes.writeBigInt64LE(BigInt(Math.round(value)), stateOffset(changes) + n * 8);
  bytes.writeUInt8(changes % 256, changesOffset);
  return bytes;
}

/**
 * `struct settings` of `vdso-clock.c`, with times in nanoseconds. The clock drifts by `rate` from
 * the monotonic time `since`, and is shifted by `offset`. If `period` is not 0, the offset applies
 * only in every other period.
 */
export type Skew = Readonly<Record<'since' | 'rate' | 'offset' | 'period', bigint>>;

/** Decodes the active state. */
export function skewOf(bytes: Buffer): Skew {
  const begin = stateOffset(bytes.readUInt8(changesOffset));
  const field = (n: number): bigint => bytes.readBigInt64LE(begin + n * 8);
  return { since: field(0), rate: field(1), offset: field(2), period: field(3) };
}

/** Decodes the active state as a `ClockState`. `epochMs` is not part of the encoding. */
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
