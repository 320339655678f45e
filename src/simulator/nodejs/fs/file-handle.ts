/** The objects that `open` of `node:fs/promises` returns. */
import { EventEmitter } from 'node:events';
import type { ReadStream, WriteStream } from 'node:fs';
import { createInterface, type Interface } from 'node:readline';
import { Readable } from 'node:stream';
import type { ReadableStream } from 'node:stream/web';
import { withCode } from './arguments.ts';
import type { Streams } from './streams.ts';

/** Promise-style `fs` functions by name. Those for open files take the descriptor first. */
export type PromiseCalls = Readonly<
  Record<string, (...args: readonly unknown[]) => Promise<never>>
>;

export class FileHandle extends EventEmitter {
  /** The file descriptor, or -1 once the handle is closed. */
  #fd: number;
  readonly #calls: PromiseCalls;
  readonly #streams: Streams;

  constructor(fd: number, calls: PromiseCalls, streams: Streams) {
    super();
    this.#fd = fd;
    this.#calls = calls;
    this.#streams = streams;
  }

  get fd(): number {
    return this.#fd;
  }

  async close(): Promise<void> {
    if (this.#fd === -1) return;
    const fd = this.#fd;
    this.#fd = -1;
    await this.#calls['close']!(fd);
    this.emit('close');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  createReadStream(options?: object): ReadStream {
    return this.#closedBy(this.#streams.createReadStream('', { ...options, fd: this.#fd }));
  }

  createWriteStream(options?: object): WriteStream {
    return this.#closedBy(this.#streams.createWriteStream('', { ...options, fd: this.#fd }));
  }

  readLines(options?: object): Interface {
    return createInterface({ input: this.createReadStream(options), crlfDelay: Infinity });
  }

  readableWebStream(): ReadableStream {
    return Readable.toWeb(this.createReadStream({ autoClose: false }));
  }

  /** Calls the named `fs` function with this file's descriptor. */
  async call(name: string, args: readonly unknown[]): Promise<never> {
    const syscall = name === 'sync' ? 'fsync' : name;
    if (this.#fd === -1)
      throw Object.assign(withCode(new Error('file closed'), 'EBADF'), { syscall });
    return this.#calls[name]!(this.#fd, ...args);
  }

  /** Marks this handle as closed when the stream closes the descriptor. */
  #closedBy<T extends EventEmitter>(stream: T): T {
    stream.once('close', () => (this.#fd = -1));
    return stream;
  }
}

/**
 * The remaining methods of `FileHandle`, each with the `fs` function that it calls. The loop below
 * adds them to the prototype.
 */
const methods = {
  read: 'read',
  readv: 'readv',
  write: 'write',
  writev: 'writev',
  readFile: 'readFile',
  writeFile: 'writeFile',
  appendFile: 'appendFile',
  sync: 'fsync',
  datasync: 'fdatasync',
  truncate: 'ftruncate',
  stat: 'fstat',
  utimes: 'futimes',
  chmod: 'fchmod',
  chown: 'fchown',
} as const;

for (const [method, call] of Object.entries(methods))
  Object.defineProperty(FileHandle.prototype, method, {
    value(this: FileHandle, ...args: readonly unknown[]) {
      return this.call(call, args);
    },
    writable: true,
    configurable: true,
  });
