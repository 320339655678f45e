/**
 * Holds one write of a node that is known to hold a lock, in any lock service.
 *
 * The wire does not show which requests the lock protects. But those are sent only by the holder,
 * so the relay first watches which kinds of request its peers send too, and lets these pass.
 */
import { type Link, linkName } from '../../core/model/ids.ts';
import type { WriteStall } from '../../core/seams/stalls.ts';
import { nsPerMs } from '../../core/time.ts';
import { shapeOf } from '../../wire/taps/consumers.ts';
import type { OpenExchange, Policy } from '../../wire/taps/policy.ts';

const watchNs = 700 * nsPerMs;

export class WriteStalls implements Policy {
  readonly #now: () => number;
  #holder: string | undefined;
  #links: ReadonlySet<string> = new Set();
  #beganNs = 0;
  /** The shapes of the requests that peers send, and of those that were held before. */
  readonly #passing = new Set<string>();
  #held: PromiseWithResolvers<void> | undefined;

  constructor(now: () => number) {
    this.#now = now;
  }

  get isActive(): boolean {
    return this.#holder !== undefined;
  }

  get isHolding(): boolean {
    return this.#held !== undefined;
  }

  start({ holder, links, isRepeated }: WriteStall): void {
    this.stop();
    this.#holder = holder;
    this.#links = new Set(links.map(linkName));
    this.#beganNs = this.#now();
    if (!isRepeated) this.#passing.clear();
  }

  stop(): void {
    this.#held?.resolve();
    this.#held = undefined;
    this.#holder = undefined;
  }

  stall(link: Link, request: OpenExchange | undefined): Promise<void> | undefined {
    // Once a write is held, a peer takes over, and then sends the holder's writes too.
    if (!this.isActive || this.isHolding || !this.#links.has(linkName(link))) return undefined;
    // On a link that dsp cannot read, any message may be the write.
    const shape = request ? shapeOf(request.exchange) : '';
    if (link.from !== this.#holder) return void (request && this.#passing.add(shape));
    const isWrite = (request?.access.kind ?? 'write') === 'write';
    const isDue = this.#now() - this.#beganNs >= watchNs;
    if (!isWrite || !isDue || this.#passing.has(shape)) return undefined;
    this.#passing.add(shape);
    this.#held = Promise.withResolvers();
    return this.#held.promise;
  }
}
