/** The base class of the watchers of `fs.watch` and `fs.watchFile`: keep-alive and closing. */
import { AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import type { NodeJsHost } from '../host.ts';

export type WatcherHost = Pick<NodeJsHost, 'after' | 'handles'>;

export class Watcher extends EventEmitter {
  readonly #host: WatcherHost;
  readonly #context = new AsyncResource('Watcher');
  #isOpen = true;

  constructor(host: WatcherHost, isPersistent = true) {
    super();
    this.#host = host;
    if (!isPersistent) this.unref();
    host.handles?.open(this);
  }

  ref(): this {
    if (this.#isOpen) this.#host.handles?.ref(this);
    return this;
  }

  unref(): this {
    this.#host.handles?.unref(this);
    return this;
  }

  /** Calls back in the async context that created the watcher, unless it is closed by then. */
  protected schedule(delayMs: number, callback: () => void): void {
    const run = (): void => void (this.#isOpen && this.#context.runInAsyncScope(callback));
    this.#host.after(delayMs, run, this);
  }

  protected finish(event: 'close' | 'stop'): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#host.handles?.close(this);
    // Scheduled callbacks must not keep the program alive.
    this.unref();
    process.nextTick(() => this.emit(event));
  }
}
