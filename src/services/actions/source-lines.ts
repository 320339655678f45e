/**
 * Finds the source line of a part of a workload that no stack trace shows, such as a query string.
 * It searches the file for the field's name, starting at the call of `defineWorkload`.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { errorOriginOf } from '../../core/host/origin.ts';

const callSites = new WeakMap<object, Error>();

export function rememberCallSite(definition: unknown): void {
  if (typeof definition === 'object' && definition !== null) callSites.set(definition, new Error());
}

/** Lets errors in a changed copy of a definition point to the lines of the original. */
export function copyCallSite(original: object, copy: object): void {
  const callSite = callSites.get(original);
  if (callSite !== undefined) callSites.set(copy, callSite);
}

/**
 * Points the error's stack at the field with this path, or else at the call of `defineWorkload`.
 */
export function locatedAt(error: Error, definition: object, path: readonly string[]): Error {
  const [, file, start] = /^(.*):(\d+)$/.exec(errorOriginOf(callSites.get(definition)) ?? '') ?? [];
  if (file === undefined) return Object.assign(error, { stack: '' });
  const lines = linesOf(file);
  let index = Number(start) - 1;
  // For each name of the path, move down to the next line that has it as a key or a method. Stay on
  // the current line if there is none.
  for (const name of path) {
    const hasField = (line: string): boolean =>
      line.split(name).some((afterName, part) => part > 0 && /^['"]?\s*[:(,]/.test(afterName));
    index += Math.max(0, lines.slice(index).findIndex(hasField));
  }
  const frame = `${pathToFileURL(resolve(file)).href}:${index + 1}:1`;
  return Object.assign(error, { stack: `${error.name}\n    at ${frame}` });
}

function linesOf(file: string): readonly string[] {
  try {
    return readFileSync(file, 'utf8').split('\n');
  } catch {
    return [];
  }
}
