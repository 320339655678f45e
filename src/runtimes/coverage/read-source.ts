/** Reads source files as Node.js compiles them, without a byte order mark. */
import { readFileSync } from 'node:fs';

export const withoutBom = (text: string | null | undefined): string | undefined =>
  text?.replace(/^\uFEFF/, '');

/** Returns undefined if the file cannot be read. */
export function readSource(path: string): string | undefined {
  try {
    return withoutBom(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}
