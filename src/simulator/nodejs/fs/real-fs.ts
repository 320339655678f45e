/**
 * The real `node:fs` for the clients' code, which may read its own files. Virtual time waits for
 * its asynchronous calls, so that they do not change what happens next.
 */
import fs from 'node:fs';
import { waitedFor, withCallback } from '../crypto.ts';
import type { NodeJsHost } from '../host.ts';
import { streamsBy } from './streams.ts';

export function realFsOn(host: Pick<NodeJsHost, 'await'>): object {
  const functions = fs as unknown as Record<string, (...given: never[]) => void>;
  const callbacks = Object.fromEntries(
    Object.keys(fs)
      .filter((name) => `${name}Sync` in fs)
      .map((name) => [name, withCallback(host, functions[name]!)]),
  );
  return { ...fs, ...callbacks, ...streamsBy(callbacks), promises: waitedFor(host, fs.promises) };
}
