/** Reads the files of a project however an editor has saved them. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { decodeText } from '../../core/text/decode-text.ts';

/** Undefined for a file that cannot be read. */
export function readProjectFile(path: string): string | undefined {
  try {
    return decodeText(readFileSync(path));
  } catch {
    return undefined;
  }
}

/** The folder and those above it, as far as `top`. Both are absolute. */
export const foldersUp = (folder: string, top?: string): readonly string[] =>
  folder === top || folder === dirname(folder)
    ? [folder]
    : [folder, ...foldersUp(dirname(folder), top)];

/** Empty for anything but a mapping. */
export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};

/** For keys that a format defines; the names that users choose keep their case. */
export const lowerCaseFields = (value: unknown): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    Object.entries(fieldsOf(value)).map(([key, field]) => [key.toLowerCase(), field]),
  );
