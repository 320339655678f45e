/** `node:fs/promises` on a simulated disk. */
import { constants } from 'node:fs';
import { promisify } from 'node:util';
import { FileHandle, type PromiseCalls } from './file-handle.ts';
import type { Scheduler } from './operation.ts';
import type { Streams } from './streams.ts';
import { type Calls, withPromises } from './styles.ts';
import { isIterable, withIterables } from './write-iterable.ts';

export interface PromiseParts {
  /** The functions with callbacks. */
  readonly callbacks: object;
  readonly ofPaths: Calls;
  readonly ofOpenFiles: Calls;
  readonly scheduler: Scheduler;
  readonly streams: Streams;
  /** Whether the plan's rules include the newer `fs` behaviour; see `Rules.fileSemantics`. */
  readonly fileSemantics: boolean;
}

const withBuffer = ['read', 'write', 'readv', 'writev'] as const;

export function promisesOf(parts: PromiseParts): object {
  const { callbacks, ofPaths, ofOpenFiles, scheduler, streams, fileSemantics } = parts;
  const functions = callbacks as Record<string, (...args: readonly unknown[]) => void>;
  const byPath = withPromises(ofPaths, scheduler) as PromiseCalls;
  const plain: PromiseCalls = {
    ...byPath,
    ...withPromises(ofOpenFiles, scheduler),
    ...Object.fromEntries(withBuffer.map((name) => [name, promisify(functions[name]!)])),
  };
  const calls = fileSemantics ? withIterables(plain) : plain;
  const open = async (...args: readonly unknown[]): Promise<FileHandle> =>
    new FileHandle(await calls['open']!(...args), calls, streams);
  const writeFile = async (file: unknown, data: unknown, options?: object): Promise<void> => {
    if (fileSemantics || !isIterable(data))
      return calls['writeFile']!(unwrapHandle(file), data, options);
    const flag = 'w';
    await using handle = await open(file, { flag, ...options }.flag);
    for await (const part of data) await handle.call('writeFile', [part]);
  };
  return {
    ...byPath,
    constants,
    open,
    writeFile,
    readFile: (file: unknown, options?: unknown) => calls['readFile']!(unwrapHandle(file), options),
    appendFile: (file: unknown, ...args: readonly unknown[]) =>
      calls['appendFile']!(unwrapHandle(file), ...args),
  };
}

/** Replaces a `FileHandle` with its descriptor, and returns anything else unchanged. */
const unwrapHandle = (file: unknown): unknown => (file instanceof FileHandle ? file.fd : file);
