/**
 * The bytes of a command, which its record and its digest both need. A command never changes once
 * it is in a log, and is usually applied right after it was appended, so the last few are cached.
 */
import { checksum } from './checksum.ts';

export interface EncodedCommand {
  /** JSON in UTF-8. */
  readonly bytes: Uint8Array;
  /** Invariants compare the entries of two nodes by this checksum. */
  readonly digest: string;
}

const cachedMax = 8;
/** A ring buffer of recent commands, found by identity. `encodings` has the same indexes. */
const commands: unknown[] = [];
const encodings: EncodedCommand[] = [];
/** The index that is overwritten next. */
let oldest = 0;

export function encodedCommand(command: unknown): EncodedCommand {
  const slot = commands.indexOf(command);
  if (slot >= 0) return encodings[slot]!;
  const bytes = Buffer.from(JSON.stringify(command));
  const encoded = { bytes, digest: hex(checksum(bytes, 0, bytes.length)) };
  commands[oldest] = command;
  encodings[oldest] = encoded;
  oldest = (oldest + 1) % cachedMax;
  return encoded;
}

/**
 * Formats a checksum as eight hex digits from a table, because `toString(16)` is as slow as the
 * checksum itself.
 */
const hex = (sum: number): string =>
  hexByte(sum >>> 24) + hexByte(sum >>> 16) + hexByte(sum >>> 8) + hexByte(sum);

const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
const hexByte = (bits: number): string => hexBytes[bits & 0xff]!;
