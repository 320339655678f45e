/**
 * Remembers where the kept entries of a HAR file are, and sorts them by their start. Some tools
 * write an entry when its response ends. This is all that grows with a file: 32 bytes an entry.
 */
import type { EntrySpan } from './entry-scanner.ts';

/** Safari dates a redirect from the start of its own clock, which gives January 1970. */
const plausibleMsMin = Date.UTC(1980, 0);

export class SendingOrder {
  readonly #starts: number[] = [];
  readonly #ends: number[] = [];
  readonly #timesMs: number[] = [];
  readonly #origins: string[] = [];

  add({ start, end }: EntrySpan, origin: string, startedDateTime: string): void {
    // `Date.parse` drops the microseconds that mitmproxy writes.
    const fraction = Number(`0.${/\.\d{3}(\d+)/.exec(startedDateTime)?.[1] ?? 0}`);
    this.#starts.push(start);
    this.#ends.push(end);
    this.#timesMs.push(Date.parse(startedDateTime) + fraction);
    this.#origins.push(origin);
  }

  /** Entries with the same time keep the order of the file. */
  of(origin: string): Iterable<EntrySpan> {
    const [starts, ends, timesMs] = [this.#starts, this.#ends, this.#timesMs];
    const indexes = Uint32Array.from(starts.keys().filter((at) => this.#origins[at] === origin));
    // An entry without a usable time stays in front of the one that follows it.
    let nextMs = Number.MAX_SAFE_INTEGER;
    for (const at of indexes.toReversed()) {
      if (timesMs[at]! >= plausibleMsMin) nextMs = timesMs[at]!;
      timesMs[at] = nextMs;
    }
    const sorted = indexes.toSorted((a, b) => timesMs[a]! - timesMs[b]! || a - b);
    return {
      [Symbol.iterator]: () =>
        sorted.values().map((at) => ({ start: starts[at]!, end: ends[at]! })),
    };
  }
}
