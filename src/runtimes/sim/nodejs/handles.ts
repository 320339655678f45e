/** What keeps a simulated program alive, as libuv counts it: timers, sockets and pending calls. */
import type { NodeJsHost } from './host.ts';

export class Handles {
  /** Each open handle, with the object whose `unref` applies to it. */
  readonly #owners = new Map<object, object>();
  readonly #unreferenced = new WeakSet<object>();

  open(handle: object, owner = handle): void {
    this.#owners.set(handle, owner);
  }

  close(handle: object): void {
    this.#owners.delete(handle);
  }

  ref(owner: object): void {
    this.#unreferenced.delete(owner);
  }

  unref(owner: object): void {
    this.#unreferenced.add(owner);
  }

  /** Whether Node.js would exit now. */
  get isIdle(): boolean {
    return this.#owners.values().every((owner) => this.#unreferenced.has(owner));
  }
}

/** The host, with a count of its handles. Each pending `after` is one. */
export function withHandles(host: NodeJsHost): NodeJsHost & { readonly handles: Handles } {
  const handles = new Handles();
  return {
    ...host,
    handles,
    after(delayMs, callback, owner) {
      const cancel = host.after(delayMs, () => {
        handles.close(cancel);
        callback();
      });
      handles.open(cancel, owner);
      return () => {
        handles.close(cancel);
        cancel();
      };
    },
  };
}
