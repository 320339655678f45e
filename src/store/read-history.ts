/** Reads the history in a run's folder line by line, so its length is not limited by memory. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { dataError, messageOf } from '../core/errors.ts';
import { decodeEntries, decodeHeader } from '../core/history/codec.ts';
import type { RecordedHistory } from '../core/history/entry.ts';
import { linesOfFile } from './lines.ts';
import { migrateSetUpMark } from './migrations/set-up-mark.ts';
import { runFiles } from './run-folder.ts';

/**
 * The entries are read from disk again for each iteration. Both the iteration and this function
 * throw a data error for invalid content.
 */
export function readHistory(folder: string): RecordedHistory {
  const path = join(folder, runFiles.history);
  const torn = endsMidLine(path);
  const [first] = linesOfFile(path);
  if (first === undefined)
    throw dataError(`${path}: is not a dsp history: it has no complete first line`);
  const entries = {
    [Symbol.iterator]: () => decodeEntries(linesOfFile(path), path).map(migrateSetUpMark),
  };
  return { header: decodeHeader(first, path), entries, torn };
}

function endsMidLine(path: string): boolean {
  try {
    const file = openSync(path, 'r');
    const { size } = fstatSync(file);
    const last = Buffer.alloc(1);
    readSync(file, last, 0, 1, Math.max(0, size - 1));
    closeSync(file);
    return last.toString() !== '\n';
  } catch (cause) {
    throw dataError(`${path} cannot be read: ${messageOf(cause)}`, undefined, cause);
  }
}
