/**
 * The log file of a process: its output is appended to it, and the lines of this process can be
 * read back.
 */
import { closeSync, createWriteStream, fstatSync, openSync, type WriteStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { environmentError, messageOf } from '../../core/errors.ts';

export interface ProcessLog extends Disposable {
  /** The stream for the process to inherit. It stays open there after this log is disposed of. */
  readonly output: WriteStream;
  /** Everything written after the log was opened. */
  written(): Promise<string>;
}

/** Opens the file for appending; its existing content is kept, and ignored by `written`. */
export function openProcessLog(file: string): ProcessLog {
  const fd = openToAppend(file);
  const { size } = fstatSync(fd);
  return {
    output: createWriteStream(file, { fd, autoClose: false }),
    written: async () => (await readFile(file)).subarray(size).toString(),
    [Symbol.dispose]: () => closeSync(fd),
  };
}

function openToAppend(file: string): number {
  try {
    return openSync(file, 'a');
  } catch (error) {
    throw environmentError(`${file} cannot be written: ${messageOf(error)}`, undefined, error);
  }
}
