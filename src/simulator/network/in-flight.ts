/**
 * Schedules the arrival of the frames (messages or writes) that one end of a simulated connection
 * has sent.
 *
 * Frames arrive in the order in which they were sent. Those held back by a slow link arrive at once
 * when the link is healed, as they do with Toxiproxy, the proxy that injects link faults in real
 * runs.
 */
import type { Cancel } from '../../core/time.ts';
import type { VirtualTime } from '../clock/virtual-time.ts';
import type { SimulatedLink } from './link.ts';

export class InFlight {
  readonly #time: VirtualTime;
  readonly #link: SimulatedLink;
  /** The virtual time at which the most recently sent frame arrives. */
  #lastArrivalMs = 0;
  /** What was sent while the link was slow, in order. */
  #heldBack: HeldBack[] = [];

  constructor(time: VirtualTime, link: SimulatedLink) {
    this.#time = time;
    this.#link = link;
  }

  /**
   * Calls `arrive` when the link has carried this many bytes, after everything sent earlier.
   * `precedingBytes` counts the earlier slices of the same message.
   */
  send(bytes: number, arrive: () => void, precedingBytes = 0): void {
    const { nowMs } = this.#time;
    const previousArrivalMs = this.#lastArrivalMs;
    const transitMs = this.#link.transitMs(nowMs, precedingBytes + bytes);
    this.#lastArrivalMs =
      Math.max(previousArrivalMs, nowMs + transitMs) + this.#link.sendingMs(bytes);
    const delayMs = this.#lastArrivalMs - nowMs;
    if (this.#link.isSlow) this.#holdBack(delayMs, previousArrivalMs, arrive);
    else this.#time.soon(delayMs, arrive);
  }

  /** Nothing that is sent from now on arrives before this time has passed. */
  holdFor(delayMs: number): void {
    this.#lastArrivalMs = Math.max(this.#lastArrivalMs, this.#time.nowMs + delayMs);
  }

  /** Schedules an arrival that `release` can cancel and bring forward. */
  #holdBack(delayMs: number, afterMs: number, arrive: () => void): void {
    const cancel = this.#time.after(delayMs, () => {
      this.#heldBack.shift();
      arrive();
    });
    this.#heldBack.push({ afterMs, arrive, cancel });
  }

  /** Delivers everything that the link held back while it was slow. */
  release(): void {
    const heldBack = this.#heldBack;
    if (heldBack.length === 0) return;
    const { nowMs } = this.#time;
    this.#heldBack = [];
    this.#lastArrivalMs = Math.max(nowMs, heldBack[0]!.afterMs);
    for (const { cancel, arrive } of heldBack) {
      cancel();
      this.#time.after(this.#lastArrivalMs - nowMs, arrive);
    }
  }
}

interface HeldBack {
  /** When everything sent earlier has arrived. */
  readonly afterMs: number;
  readonly arrive: () => void;
  readonly cancel: Cancel;
}
