/** Source files as Node.js compiles them. */
import { readFileSync } from 'node:fs';

export const withoutBom = (text: string | null | undefined): string | undefined =>
  text?.replace(/^\uFEFF/, '');

/** Undefined if it cannot be read. */
export function textOf(path: string): string | undefined {
  try {
    return withoutBom(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}
