/**
 * Flips one bit of a real file. The surrounding bytes are remembered, to detect later whether the
 * damage is still there or was overwritten.
 */
import { closeSync, existsSync, openSync, readSync, writeSync } from 'node:fs';
import { join } from 'node:path';

export interface FlippedBit {
  readonly path: string;
  readonly bit: number;
  /** The bytes around the bit, including the damage. */
  readonly around: Buffer;
  /** `bit 1234 of log`. */
  readonly description: string;
}

const aroundBytes = 32;

export function flipBit(folder: string, name: string, bit: number): FlippedBit {
  const path = join(folder, name);
  toggle(path, bit);
  return { path, bit, around: bytesAround(path, bit), description: `bit ${bit} of ${name}` };
}

/** False once the bytes around it were overwritten. */
export const isFlipped = ({ path, bit, around }: FlippedBit): boolean =>
  existsSync(path) && bytesAround(path, bit).equals(around);

export const unflip = ({ path, bit }: FlippedBit): void => toggle(path, bit);

function toggle(path: string, bit: number): void {
  const file = openSync(path, 'r+');
  const byte = Buffer.alloc(1);
  readSync(file, byte, 0, 1, bit >> 3);
  byte[0]! ^= 1 << (bit & 7);
  writeSync(file, byte, 0, 1, bit >> 3);
  closeSync(file);
}

function bytesAround(path: string, bit: number): Buffer {
  const file = openSync(path, 'r');
  const bytes = Buffer.alloc(2 * aroundBytes);
  const start = Math.max(0, (bit >> 3) - aroundBytes);
  const length = readSync(file, bytes, 0, bytes.length, start);
  closeSync(file);
  return bytes.subarray(0, length);
}
