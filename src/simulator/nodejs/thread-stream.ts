/**
 * A stand-in for the package `thread-stream`, in which pino runs its transports. The transport runs
 * in the program itself, since a simulated program has one thread.
 */
import { EventEmitter } from 'node:events';
import type { Writable } from 'node:stream';

interface Options {
  /** The module that exports the transport. */
  readonly filename: string;
  readonly workerData?: object;
}

type Destination = Writable & { flushSync?: () => void };
type Exports = { readonly default?: Exports } | ((data: object) => Promise<Destination>);

/** Creates the stand-in class. `load` imports a module within the simulated program. */
export const threadStreamWith = (load: (file: string) => Promise<object>): object =>
  class ThreadStream extends EventEmitter {
    /** The transport's stream. Undefined until its module has loaded. */
    #destination: Destination | undefined;
    /** What was written before that. */
    readonly #waiting: string[] = [];
    writableEnded = false;
    closed = false;

    constructor(options: Options) {
      super();
      this.#open(options).catch((error: unknown) =>
        process.nextTick(() => this.emit('error', error)),
      );
    }

    get ready(): boolean {
      return this.#destination !== undefined;
    }

    get writable(): boolean {
      return !this.writableEnded;
    }

    write(text: string): true {
      if (this.#destination === undefined) this.#waiting.push(text);
      else if (!this.writableEnded) this.#destination.write(text);
      return true;
    }

    end(): void {
      if (!this.writableEnded) this.#destination?.end();
      this.writableEnded = true;
    }

    flush(done?: () => void): void {
      if (done === undefined) return;
      if (this.ready) process.nextTick(done);
      else this.once('ready', done);
    }

    flushSync(): void {}

    ref(): void {}

    unref(): void {}

    async #open({ filename, workerData = {} }: Options): Promise<void> {
      let exported = (await load(filename)) as Exports | undefined;
      // TypeScript's output for CommonJS has a second `default`.
      while (typeof exported === 'object') exported = exported.default;
      if (exported === undefined) throw new TypeError(`${filename} exports no function`);
      const destination = await exported(workerData);
      destination.on('error', (error) => this.emit('error', error));
      destination.on('close', () => {
        this.closed = true;
        this.emit('close');
      });
      this.#destination = destination;
      for (const text of this.#waiting.splice(0)) destination.write(text);
      if (this.writableEnded) destination.end();
      this.emit('ready');
    }
  };
