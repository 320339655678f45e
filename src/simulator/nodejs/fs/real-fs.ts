/**
 * The real `node:fs` for the code of the test's clients, which may read its own files. Virtual time
 * stops during its asynchronous calls, so that their real duration does not affect the run.
 */
import fs from 'node:fs';
import { withAwaitedMethods, withCallback } from '../crypto.ts';
import type { NodeJsHost } from '../host.ts';
import { streamsBy } from './streams.ts';

export function realFsOn(host: Pick<NodeJsHost, 'await'>): object {
  const functions = fs as unknown as Record<string, (...args: never[]) => void>;
  // The functions that take a callback are those that also have a `Sync` form.
  const callbacks = Object.fromEntries(
    Object.keys(fs)
      .filter((name) => `${name}Sync` in fs)
      .map((name) => [name, withCallback(host, functions[name]!)]),
  );
  return {
    ...fs,
    ...callbacks,
    ...streamsBy(callbacks),
    promises: withAwaitedMethods(host, fs.promises),
  };
}
