/**
 * Tracks the handles that keep a simulated program alive, as libuv does: timers, sockets and
 * pending calls.
 */

export class Handles {
  /** Called whenever the last handle that keeps the program alive is gone. */
  onIdle: (() => void) | undefined;
  /** Each open handle, with the object whose `unref` applies to it. */
  readonly #owners = new Map<object, object>();
  readonly #unreferenced = new WeakSet<object>();

  /** Registers a handle. It keeps the program alive until it closes, unless `owner` is unref'ed. */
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
