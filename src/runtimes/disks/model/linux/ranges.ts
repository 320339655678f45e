/** Byte ranges of files, and their pages. */
import { type ByteRange, pageBytes } from '../file-bytes.ts';

export const wholeFile: ByteRange = [0, Infinity];

export const roundDown = (position: number, unit: number = pageBytes): number =>
  Math.floor(position / unit) * unit;

export const roundUp = (position: number, unit: number = pageBytes): number =>
  Math.ceil(position / unit) * unit;

export const intersects = (a: ByteRange, b: ByteRange): boolean =>
  Math.max(a[0], b[0]) < Math.min(a[1], b[1]);
