/**
 * Applies the faults of links to datagrams: it decides whether each is lost, and when it arrives.
 * Each has its own delay, so jitter reorders them. A datagram cannot be sliced.
 */
import { datagramLossShare } from '../../core/faults/datagram-loss.ts';
import { type HostPair, linkName } from '../../core/model/ids.ts';
import type { Random } from '../../core/random.ts';
import type { LinkFault, LinkFaultKind } from '../../core/seams/runtime.ts';
import { type Clock, nsPerMs } from '../../core/time.ts';

/** The calls of a process that has a shaper. */
export interface ShaperApi {
  install(pair: HostPair, fault: LinkFault): void;
  /** Without a pair, it heals all. Returns whether any link still has a fault. */
  heal(kinds: readonly LinkFaultKind[], pair?: HostPair): boolean;
}

/** UDP has no flow control, so a narrow link drops what does not fit its queue, like a router. */
const queueMsMax = 1000;
const heldBytesMax = 64 * 1024 * 1024;

interface ShapedLink {
  readonly faults: Map<LinkFaultKind, LinkFault>;
  readonly random: Random;
  /** When a narrow link will have sent all that is queued. */
  idleAtMs: number;
}

export class DatagramShaper implements ShaperApi {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #links = new Map<string, ShapedLink>();
  #heldBytes = 0;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  install(pair: HostPair, fault: LinkFault): void {
    const name = linkName(pair);
    if (!this.#links.has(name))
      this.#links.set(name, { faults: new Map(), random: this.#random.fork(name), idleAtMs: 0 });
    this.#links.get(name)!.faults.set(fault.kind, fault);
  }

  heal(kinds: readonly LinkFaultKind[], pair?: HostPair): boolean {
    for (const [name, { faults }] of this.#links) {
      if (pair !== undefined && name !== linkName(pair)) continue;
      for (const kind of kinds) faults.delete(kind);
    }
    return this.#links.values().some(({ faults }) => faults.size > 0);
  }

  /** Calls `deliver` when a datagram of this size arrives, or never. */
  pass(pair: HostPair, bytes: number, deliver: () => void): void {
    const link = this.#links.get(linkName(pair));
    if (link === undefined) return deliver();
    const delayMs = isCut(link) ? undefined : this.#delayMs(link, bytes);
    if (delayMs === 0) return deliver();
    if (delayMs === undefined || this.#heldBytes + bytes > heldBytesMax) return;
    this.#heldBytes += bytes;
    this.#clock.after(Math.ceil(delayMs) * nsPerMs, () => {
      this.#heldBytes -= bytes;
      if (!isCut(link)) deliver();
    });
  }

  /** Undefined if the datagram is lost. */
  #delayMs(link: ShapedLink, bytes: number): number | undefined {
    const { faults, random } = link;
    let delayMs = 0;
    for (const fault of faults.values()) {
      if (fault.kind === 'break' && random.chance(datagramLossShare(fault.afterBytes)))
        return undefined;
      if (fault.kind === 'delay')
        delayMs += Math.max(0, fault.latencyMs + (random.fraction() * 2 - 1) * fault.jitterMs);
      if (fault.kind === 'limit') {
        const nowMs = this.#clock.now() / nsPerMs;
        if (link.idleAtMs - nowMs > queueMsMax) return undefined;
        // Kilobytes per second equal bytes per millisecond.
        link.idleAtMs = Math.max(link.idleAtMs, nowMs) + bytes / fault.kilobytesPerSec;
        delayMs += link.idleAtMs - nowMs;
      }
    }
    return delayMs;
  }
}

const isCut = ({ faults }: ShapedLink): boolean =>
  faults.has('blackhole') || faults.has('disconnect');
