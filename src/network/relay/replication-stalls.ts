/** Holds back the streams that servers send to their replicas, while other connections flow. */
import { type Link, linkName } from '../../core/model/ids.ts';
import type { Tap } from '../../wire/taps/tap.ts';

export class ReplicationStalls {
  #links: ReadonlySet<string> = new Set();
  #end = Promise.withResolvers<void>();
  readonly #stalled = new Set<Tap>();

  get count(): number {
    return this.#stalled.size;
  }

  get isActive(): boolean {
    return this.#links.size > 0;
  }

  start(links: readonly Link[]): void {
    this.stop();
    this.#links = new Set(links.map(linkName));
  }

  /** Resolves when the receiver's latest data may go on. Undefined if it need not wait. */
  stall(tap: Tap): Promise<void> | undefined {
    if (!tap.isReplication || !this.#links.has(linkName(tap.link))) return undefined;
    this.#stalled.add(tap);
    return this.#end.promise;
  }

  stop(): void {
    this.#links = new Set();
    this.#stalled.clear();
    this.#end.resolve();
    this.#end = Promise.withResolvers();
  }
}
