/** Lets further lanes work while the host has room, because a drawn run may be light or heavy. */
import { setTimeout as sleep } from 'node:timers/promises';
import { HostMeter, roomFor } from '../shards/host-room.ts';

const pollMs = 500;
/** The share of its cores that the last run may lack. An overloaded draw costs only its time. */
const shortfallMax = 0.65;

export class Room {
  readonly #lanesMin: number;
  readonly #meter = new HostMeter();
  #running = 0;

  /** `lanesMin` lanes work whatever the load. */
  constructor(lanesMin: number) {
    this.#lanesMin = lanesMin;
  }

  /** Resolves to undefined if `isOver` comes first. The lane leaves by disposing of the result. */
  async enter(isOver: () => boolean): Promise<Disposable | undefined> {
    while (!this.#hasRoom()) {
      if (isOver()) return undefined;
      await sleep(pollMs);
    }
    this.#meter.noteClusters(++this.#running);
    return { [Symbol.dispose]: () => this.#meter.noteClusters(--this.#running) };
  }

  #hasRoom(): boolean {
    if (this.#running < this.#lanesMin) return true;
    const load = this.#meter.measure();
    return load !== undefined && roomFor(load, this.#running, shortfallMax) > 0;
  }
}
