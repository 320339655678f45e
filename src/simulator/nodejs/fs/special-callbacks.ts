/**
 * Two features that only the callback style of `node:fs` has: `close` without a callback, and
 * `stat` with an abort signal.
 */
import type fs from 'node:fs';
import { abortError } from '../system-error.ts';
import { optionsOf } from './arguments.ts';
import { splitCallback } from './styles.ts';

export function specialCallbacks(callbacks: object): object {
  const { close, stat } = callbacks as typeof fs;
  return {
    close: (fd: number, callback = rethrow): void => close(fd, callback),
    stat(...args: readonly unknown[]): void {
      const [[path, options], callback] = splitCallback(args);
      const { signal } = optionsOf(options);
      if (signal?.aborted === true) callback(abortError(signal));
      else stat(path as string, options as fs.StatOptions, callback);
    },
  };
}

function rethrow(error: Error | null): void {
  if (error !== null) throw error;
}
