/**
 * Keeps apart the bytes of a log that are not UTF-8. The usual decoding turns each into U+FFFD,
 * which makes one key of `café` and `cafè` in Latin-1.
 */
import { isUtf8 } from 'node:buffer';

/** No UTF-8 decodes to a lone surrogate, so one can stand for a byte, as in Python's PEP 383. */
const surrogateBase = 0xdc_00;
const rawByte = /[\udc80-\udcff]/gu;
const sequenceLengths = [1, 2, 3, 4];

/** Each invalid byte becomes one character, which `.` and `\S` match and JSON allows. */
export function decodeLine(bytes: Buffer, from = 0, to = bytes.length): string {
  const plain = bytes.toString('utf8', from, to);
  if (!plain.includes('\ufffd')) return plain;
  let text = '';
  for (let at = from; at < to;) {
    const length =
      bytes[at]! < 0x80
        ? 1
        : sequenceLengths.find((each) => at + each <= to && isUtf8(bytes.subarray(at, at + each)));
    text +=
      length === undefined
        ? String.fromCodePoint(surrogateBase + bytes[at]!)
        : bytes.toString('utf8', at, at + length);
    at += length ?? 1;
  }
  return text;
}

/** For traces and messages: `caf\xe9`. */
export const withEscapedBytes = (text: string): string =>
  text.isWellFormed()
    ? text
    : text.replace(rawByte, (each) => `\\x${(each.codePointAt(0)! - surrogateBase).toString(16)}`);
