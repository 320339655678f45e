/**
 * Splits and merges the reads of a simulated stream. TCP keeps no message boundaries: one write may
 * be read in parts, and several writes may be read at once.
 */
import type { Frame } from '../../../nodes/sdk/network.ts';
import type { Cancel } from '../../core/time.ts';
import { isStreamPart, type StreamEvents, type StreamPart } from '../network/stream-part.ts';
import type { NodeJsHost } from './host.ts';

/** The size of the buffer that libuv reads into. */
const readBytesMax = 65_536;
/** The probability that received data waits for more that is in transit, and the longest wait. */
const mergeShare = 0.5;
const mergeMsMax = 2;

// The random decisions of a read, as arguments of `#draw`.
const mergeDecision = 0;
const splitDecision = 1;
const sizeDecision = 2;

/** Passes the same bytes on to `events`, in reads that depend on the seed and the time. */
export class Segments {
  readonly #host: NodeJsHost;
  readonly #events: StreamEvents;
  /** The bytes that have arrived, and that the program has not read yet. */
  #held: StreamPart | undefined;
  /** The end of the stream and the close, which come after the last read. */
  readonly #ends: (() => void)[] = [];
  #receivedBytes = 0;
  /** Cancels the scheduled `#readNext`. Undefined if none is scheduled. */
  #cancelNextRead: Cancel | undefined;

  constructor(host: NodeJsHost, events: StreamEvents) {
    this.#host = host;
    this.#events = events;
  }

  /** Adds an arriving write to the held bytes, and either reads now or waits to merge more. */
  frame(part: Frame): void {
    if (!isStreamPart(part) || part.bytes.length === 0)
      return this.#afterReads(() => this.#events.frame(part));
    const held = this.#held;
    this.#receivedBytes += part.bytes.length;
    this.#held = held ? { ...part, bytes: Buffer.concat([held.bytes, part.bytes]) } : part;
    const isMoreInTransit = (part.sender?.sentBytes ?? 0) > this.#receivedBytes;
    const canMerge = isMoreInTransit && this.#held.bytes.length < readBytesMax;
    if (canMerge && this.#draw(mergeDecision) < mergeShare)
      this.#cancelNextRead ??= this.#host.after(mergeMsMax, this.#readNext);
    else this.#readNext();
  }

  closed(reason: string): void {
    this.#afterReads(() => this.#events.closed(reason));
  }

  /** Runs `end` now, or after the pending reads if there are any. */
  #afterReads(end: () => void): void {
    if (this.#cancelNextRead === undefined) end();
    else this.#ends.push(end);
  }

  /**
   * Delivers one read with all or some of the held bytes or, if there are none, the next of
   * `#ends`. Whatever remains gets its own event, so that the program's promises settle in between.
   */
  readonly #readNext = (): void => {
    const part = this.#held;
    const length = part?.bytes.length ?? 0;
    const isSplit = length > 1 && this.#draw(splitDecision) < this.#host.network.splitShare;
    const size = Math.min(
      readBytesMax,
      isSplit ? 1 + Math.floor(this.#draw(sizeDecision) * (length - 1)) : length,
    );
    const end = part === undefined ? this.#ends.shift() : undefined;
    this.#held = part && size < length ? { ...part, bytes: part.bytes.subarray(size) } : undefined;
    this.#cancelNextRead?.();
    this.#cancelNextRead =
      this.#held || this.#ends.length > 0 ? this.#host.after(0, this.#readNext) : undefined;
    if (part === undefined) end?.();
    else
      this.#events.frame(
        size < length ? ({ ...part, bytes: part.bytes.subarray(0, size) } as Frame) : part,
      );
  };

  /**
   * A random fraction that depends only on the time and on this stream's byte counts. So when other
   * operations are removed to shrink a failing run, these reads stay the same. `decision` separates
   * the three draws of one moment.
   */
  #draw(decision: number): number {
    const host = this.#host;
    const heldBytes = this.#held?.bytes.length ?? 0;
    return host.random.fractionAt(
      3 * (Math.round(host.monotonicNow() * 1000) + this.#receivedBytes + heldBytes) + decision,
    );
  }
}
