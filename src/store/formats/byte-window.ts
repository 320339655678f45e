/** The part of a file that is being read, as bytes. */
import { newline, type Pieces } from './pieces.ts';

export interface ByteWindow {
  /** There is always a line break at `to`, which stops the quick reader. */
  bytes: Buffer;
  /** The first byte that has not been read; the reader moves it. */
  from: number;
  to: number;
  /** Appends the next piece; false at the end of the file. Moves the bytes that are left. */
  fill(): boolean;
}

export function byteWindow(pieces: Pieces): ByteWindow {
  const window: ByteWindow = {
    bytes: Buffer.from([newline]),
    from: 0,
    to: 0,
    fill() {
      const { value } = pieces.next();
      if (value === undefined) return false;
      const { bytes, from, to } = window;
      const rest = bytes.subarray(from, to);
      const length = rest.length + value.length;
      if (length >= bytes.length) window.bytes = Buffer.allocUnsafe(2 * length + 1);
      window.bytes.set(rest);
      window.bytes.set(value, rest.length);
      window.bytes[length] = newline;
      window.from = 0;
      window.to = length;
      return true;
    },
  };
  return window;
}

/** The end of the last complete UTF-8 character before `to`. */
export function endOfCharacters(bytes: Buffer, from: number, to: number): number {
  for (let back = 1; back < 4 && back <= to - from; back++) {
    const byte = bytes[to - back]!;
    if (byte >= 0x80 && byte < 0xc0) continue;
    const length = byte < 0xc0 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
    return length > back ? to - back : to;
  }
  return to;
}

/** How many bytes the first characters of `text` take, which was decoded from `bytes` at `from`. */
export function bytesOfStart(text: string, count: number, bytes: Buffer, from: number): number {
  const start = text.slice(0, count);
  // This character also stands for malformed bytes, which may be fewer than its own.
  if (!start.includes('\uFFFD')) return Buffer.byteLength(start);
  let least = 0;
  let most = 3 * count;
  while (least < most) {
    const middle = Math.ceil((least + most) / 2);
    if (bytes.toString('utf8', from, from + middle).length <= count) least = middle;
    else most = middle - 1;
  }
  return least;
}
