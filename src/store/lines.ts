/** Reads files that are too large to hold in memory, line by line. */
import { closeSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

/**
 * Yields the lines of a file, without their line ends, and returns the text after the last line
 * end: empty, unless the file was cut off. Lines longer than `lengthMax` may be truncated.
 */
export function* linesOfFile(
  path: string,
  lengthMax = Number.POSITIVE_INFINITY,
): Generator<string, string> {
  const file = openSync(path, 'r');
  try {
    const buffer = Buffer.allocUnsafe(pieceBytes);
    const decoder = new StringDecoder('utf8');
    let rest = '';
    for (let bytes; (bytes = readSync(file, buffer)) > 0;) {
      const lines = (rest + decoder.write(buffer.subarray(0, bytes))).split('\n');
      rest = lines.pop()!.slice(0, lengthMax);
      yield* lines;
    }
    return rest + decoder.end();
  } finally {
    closeSync(file);
  }
}

/** Every line, including an incomplete last one. */
export function* everyLineOf(path: string, lengthMax?: number): Generator<string, void> {
  const rest = yield* linesOfFile(path, lengthMax);
  if (rest !== '') yield rest;
}

/**
 * Yields the whole lines of a file in pieces, without an incomplete last line. A piece is
 * overwritten by the next one.
 */
export function* wholeLineChunksOf(path: string): Generator<Buffer, void> {
  const file = openSync(path, 'r');
  try {
    let buffer = Buffer.allocUnsafe(smallPieceBytes);
    let used = 0;
    for (let bytes; (bytes = readSync(file, buffer, used, buffer.length - used, null)) > 0;) {
      used += bytes;
      const end = buffer.subarray(0, used).lastIndexOf(lineEnd) + 1;
      if (end > 0) yield buffer.subarray(0, end);
      // Grow the buffer if one line fills it. Then move the incomplete last line to the front.
      if (end === 0 && used === buffer.length) buffer = Buffer.concat([buffer], 2 * used);
      buffer.copyWithin(0, end, used);
      used -= end;
    }
  } finally {
    closeSync(file);
  }
}

const lineEnd = 10;
const pieceBytes = 2 ** 18;
/**
 * The piece size of `wholeLineChunksOf`. It is small, because the objects parsed from a larger
 * piece would survive garbage collections, which must copy them.
 */
const smallPieceBytes = 2 ** 15;
