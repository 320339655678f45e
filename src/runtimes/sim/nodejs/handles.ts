/** What keeps a simulated program alive, as libuv counts it: timers, sockets and pending calls. */
import { AsyncResource } from 'node:async_hooks';
import type { NodeJsHost } from './host.ts';

export class Handles {
  /** Called whenever the last handle that keeps the program alive is gone. */
  onIdle: (() => void) | undefined;
  /** Each open handle, with the object whose `unref` applies to it. */
  readonly #owners = new Map<object, object>();
  readonly #unreferenced = new WeakSet<object>();

  open(handle: object, owner = handle): void {
    this.#owners.set(handle, owner);
  }

  close(handle: object): void {
    const owner = this.#owners.get(handle);
    this.#owners.delete(handle);
    if (owner !== undefined && !this.#unreferenced.has(owner) && this.isIdle) this.onIdle?.();
  }

  ref(owner: object): void {
    this.#unreferenced.delete(owner);
  }

  unref(owner: object): void {
    this.#unreferenced.add(owner);
    if (this.isIdle) this.onIdle?.();
  }

  /** Whether Node.js would exit now. */
  get isIdle(): boolean {
    for (const owner of this.#owners.values()) if (!this.#unreferenced.has(owner)) return false;
    return true;
  }
}

/**
 * The host, with a count of its handles. Each pending `after` is one, and calls back in the async
 * context of its caller, unless it has an owner with a context of its own.
 */
export function withHandles(host: NodeJsHost): NodeJsHost & { readonly handles: Handles } {
  const handles = new Handles();
  return {
    ...host,
    handles,
    after(delayMs, callback, owner) {
      const context = owner === undefined ? new AsyncResource('Call') : undefined;
      const cancel = host.after(delayMs, () => {
        handles.close(cancel);
        if (context === undefined) callback();
        else context.runInAsyncScope(callback);
      });
      handles.open(cancel, owner);
      return () => {
        handles.close(cancel);
        cancel();
      };
    },
  };
}
