/** Turns the bytes of a file into text. */
import { readFileSync } from 'node:fs';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** The Encoding Standard's "decode": UTF-8, or what a byte order mark says. The mark is dropped. */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes);

/** A file as editors and shells save it. In the result, lines end with `\n`. */
export const readText = (path: string): string => withUnixLineEnds(decodeText(readFileSync(path)));

export const withUnixLineEnds = (text: string): string => text.replaceAll(/\r\n?/g, '\n');
