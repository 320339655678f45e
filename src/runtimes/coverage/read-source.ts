/** Reads source files as Node.js compiles them, without a byte order mark. */
import { readFileSync } from 'node:fs';
import { decodeText } from '../../core/text/decode-text.ts';

/** Returns undefined if the file cannot be read. */
export function readSource(path: string): string | undefined {
  try {
    return decodeText(readFileSync(path));
  } catch {
    return undefined;
  }
}
