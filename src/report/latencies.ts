/**
 * Percentiles of any number of latencies. Memory stays bounded, because latencies are rounded to
 * three digits and counted.
 */
import type { LatencyFigures } from './model.ts';

/** Latencies in microseconds. */
export class Latencies {
  /** How often each rounded latency occurred. */
  readonly #counts = new Map<number, number>();
  #total = 0;
  #max = 0;

  add(latencyUs: number): void {
    const rounded = toThreeDigits(latencyUs);
    this.#counts.set(rounded, (this.#counts.get(rounded) ?? 0) + 1);
    this.#total++;
    this.#max = Math.max(this.#max, latencyUs);
  }

  /** Nearest-rank percentiles; undefined without latencies. */
  figures(): LatencyFigures | undefined {
    if (this.#total === 0) return undefined;
    const sorted = [...this.#counts].toSorted(([a], [b]) => a - b);
    const rank = (percent: number) => {
      let left = Math.ceil((percent / 100) * this.#total);
      for (const [latencyUs, count] of sorted) {
        left -= count;
        if (left <= 0) return latencyUs;
      }
      return sorted.at(-1)![0];
    };
    return { p50: rank(50), p95: rank(95), p99: rank(99), max: toOneDecimal(this.#max) };
  }
}

/** Rounds to three significant digits, but never finer than a tenth of a microsecond. */
function toThreeDigits(latencyUs: number): number {
  const step = 10 ** Math.max(-1, Math.floor(Math.log10(latencyUs)) - 2);
  return toOneDecimal(Math.round(latencyUs / step) * step);
}

/** More precise than any chart or table shows. */
const toOneDecimal = (value: number): number => Math.round(value * 10) / 10;
