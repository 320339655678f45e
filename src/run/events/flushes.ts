/**
 * Bounds when a line was written, from the way in which its stream grows.
 *
 * A buffer is emptied as a whole. So a line was written after the previous flush, however long it
 * has waited since. The sizes of the reads also show what kind of buffer there is: a full one
 * gives large reads, and one with a timer gives rare ones.
 */
import { nsPerMs, nsPerSecond } from '../../core/time.ts';

/** One flush may take several writes, and this long. */
const flushNs = nsPerSecond / 2;
/** Common buffers hold 4 KiB or more. */
const smallReadBytesMax = 2048;
/** Two small reads are separate flushes, and show a short timer, if they are this far apart. */
const quickGapNs = { min: 200 * nsPerMs, max: nsPerSecond };
const quickLagMs = 1200;
/** The longest timer in common loggers, such as glog and zap. */
const timerLagMs = 31_000;

interface Read {
  /** When the file last had no more than what was read before. */
  readonly sinceNs: number;
  readonly atNs: number;
}

/** For one stream of one process. */
export class StreamFlushes {
  /** The lines that are being read were written after this time. */
  afterNs: number;
  #completeNs: number;
  readonly #recent: Read[] = [];
  #smallReadNs: number | undefined;
  #lagMsMax = Infinity;

  constructor(startNs: number) {
    this.afterNs = startNs;
    this.#completeNs = startNs;
  }

  /** All that the file had at this time has been read. */
  noteEnd(timeNs: number): void {
    this.#completeNs = Math.max(this.#completeNs, timeNs);
  }

  noteGrowth(timeNs: number): void {
    while (this.#recent[0] && this.#recent[0].atNs <= this.#completeNs - flushNs)
      this.afterNs = this.#recent.shift()!.sinceNs;
    this.#recent.push({ sinceNs: this.#completeNs, atNs: timeNs });
  }

  /** The bound on the wait of any line, if this read has lowered it. */
  lagShownBy(bytes: number, timeNs: number): number | undefined {
    if (bytes > smallReadBytesMax) return undefined;
    const gapNs = timeNs - (this.#smallReadNs ?? -Infinity);
    if (gapNs < quickGapNs.min) return undefined;
    this.#smallReadNs = timeNs;
    return this.#lower(gapNs <= quickGapNs.max ? quickLagMs : timerLagMs);
  }

  /** A simulated node's line arrives when it is written. Returns what `lagShownBy` does. */
  noteInstant(timeNs: number): number | undefined {
    this.afterNs = timeNs;
    return this.#lower(0);
  }

  #lower(lagMs: number): number | undefined {
    if (lagMs >= this.#lagMsMax) return undefined;
    this.#lagMsMax = lagMs;
    return lagMs;
  }
}
