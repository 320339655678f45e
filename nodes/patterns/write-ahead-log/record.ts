/**
 * The format of a log file. A record is a header of six numbers, four bytes big-endian each, and
 * the command of its entry as JSON.
 *
 *   magic "WAL1" · checksum · length of the command · index · generation · index known durable
 *
 * The checksum (CRC-32) covers everything after it. The last number is the index up to which the
 * log was known to be durable when the record was written; replay uses it to distinguish a torn
 * write from damage (see `replay.ts`).
 *
 * A record without a command is a mark: it has the position of the last entry before it, which is
 * durable. A file begins with a mark, and has another after each synced write.
 */
import { generation } from '../generation-clock/generation.ts';
import { checksum } from './checksum.ts';
import { encodedCommand } from './encoded-command.ts';
import { logIndex, type LogEntry, type LogIndex, type LogPosition } from './entry.ts';

export interface WalRecord {
  /** The position of the entry, or of the last one before the mark. */
  readonly at: LogPosition;
  /** Undefined for a mark. */
  readonly entry: LogEntry | undefined;
  /** Every entry up to this index was durable when the record was written. */
  readonly durable: LogIndex;
  /** Length of the whole record in bytes. */
  readonly length: number;
}

export type DecodeRecord = typeof decodeRecord;

export const headerBytes = 24;
/** "WAL1" in ASCII. */
const magic = 0x57_41_4c_31;
// The offsets of the header's fields after the magic number, in bytes.
const checksumOffset = 4;
const lengthOffset = 8;
const indexOffset = 12;
const generationOffset = 16;
const durableOffset = 20;
const checksummedFrom = lengthOffset;
const noCommand = new Uint8Array();

/** Returns the whole record with its checksum. */
export const encodeRecord = (entry: LogEntry, durable: LogIndex): Uint8Array =>
  encode(entry, encodedCommand(entry.command).bytes, durable);

/** Returns a mark: everything up to the entry at this position is durable. */
export const encodeMark = (last: LogPosition): Uint8Array => encode(last, noCommand, last.index);

function encode(at: LogPosition, command: Uint8Array, durable: LogIndex): Uint8Array {
  const { length } = command;
  const bytes = Buffer.allocUnsafe(headerBytes + length);
  bytes.writeUInt32BE(magic, 0);
  bytes.writeUInt32BE(length, lengthOffset);
  bytes.writeUInt32BE(at.index, indexOffset);
  bytes.writeUInt32BE(at.generation, generationOffset);
  bytes.writeUInt32BE(durable, durableOffset);
  if (length > 0) bytes.set(command, headerBytes);
  bytes.writeUInt32BE(checksum(bytes, checksummedFrom, bytes.length), checksumOffset);
  return bytes;
}

/** The record that begins at `offset`; undefined if it is incomplete or damaged. */
export function decodeRecord(bytes: Buffer, offset: number): WalRecord | undefined {
  const length = lengthOfRecord(bytes, offset);
  if (length === undefined) return undefined;
  const sum = checksum(bytes, offset + checksummedFrom, offset + length);
  const storedSum = bytes.readUInt32BE(offset + checksumOffset);
  return sum === storedSum ? parseWalRecord(bytes, offset, length) : undefined;
}

/** The length in the record's header; undefined if no complete record can begin here. */
export function lengthOfRecord(bytes: Buffer, offset: number): number | undefined {
  if (offset + headerBytes > bytes.length) return undefined;
  if (bytes.readUInt32BE(offset) !== magic) return undefined;
  const length = headerBytes + bytes.readUInt32BE(offset + lengthOffset);
  return offset + length > bytes.length ? undefined : length;
}

/** Parses the bytes of a record without checking them; throws if the command is not JSON. */
export function parseWalRecord(bytes: Buffer, offset: number, length: number): WalRecord {
  const at = {
    index: logIndex(bytes.readUInt32BE(offset + indexOffset)),
    generation: generation(bytes.readUInt32BE(offset + generationOffset)),
  };
  return {
    at,
    entry:
      length === headerBytes
        ? undefined
        : {
            index: at.index,
            generation: at.generation,
            command: JSON.parse(
              bytes.toString('utf8', offset + headerBytes, offset + length),
            ) as unknown,
          },
    durable: logIndex(bytes.readUInt32BE(offset + durableOffset)),
    length,
  };
}
