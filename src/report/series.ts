/**
 * Aggregates counts and latencies, over time and per function. Operations are streamed, not stored.
 */
import { Latencies } from './latencies.ts';
import { toUs } from './micros.ts';
import type { FunctionFigures, Series } from './model.ts';
import type { ShownOperation } from './shown-operations.ts';
import { textOfLine } from './text-table.ts';
import type { TimeRange } from './time-model.ts';

const bucketsMax = 240;
const bucketsMin = 30;
/**
 * The least average number of operations in a bucket. With fewer, its percentiles would be noise.
 */
const operationsPerBucketMin = 15;
/** Bucket widths that are easy to read: 1, 2 or 5 times a power of ten, from 10 ms up. */
const bucketWidthsUs = [1, 2, 5].flatMap((n) => [1e4, 1e5, 1e6, 1e7, 1e8, 1e9].map((s) => n * s));

/** The narrowest round width that does not produce too many buckets. */
export function bucketWidthUs({ startUs, endUs }: TimeRange, operations: number): number {
  const bucketsForOperations = Math.floor(operations / operationsPerBucketMin);
  const buckets = Math.min(bucketsMax, Math.max(bucketsMin, bucketsForOperations));
  const widths = bucketWidthsUs.toSorted((a, b) => a - b);
  return (
    widths.find((width) => (endUs - startUs) / width <= buckets) ??
    Math.ceil((endUs - startUs) / buckets)
  );
}

/** Throughput by outcome and latency percentiles in buckets of equal width. */
export class SeriesOverTime {
  readonly #bucketUs: number;
  readonly #startUs: number;
  readonly #buckets: readonly Bucket[];

  /** `operations` is the approximate number to expect. */
  constructor(range: TimeRange, operations: number) {
    this.#bucketUs = bucketWidthUs(range, operations);
    this.#startUs = Math.floor(range.startUs / this.#bucketUs) * this.#bucketUs;
    const buckets = Math.max(1, Math.ceil((range.endUs - this.#startUs) / this.#bucketUs));
    this.#buckets = Array.from({ length: buckets }, emptyBucket);
  }

  add({ outcome, callNs, endNs }: ShownOperation): void {
    if (endNs === undefined) return;
    this.#bucketAt(endNs)[outcome]++;
    if (outcome === 'ok') this.#bucketAt(callNs).latencies.add((endNs - callNs) / 1000);
  }

  series(): Series {
    // Operations per second, to one decimal: 1e7 is ten times the microseconds in a second.
    const perSec = (outcome: 'ok' | 'fail' | 'info') =>
      this.#buckets.map((bucket) => Math.round(bucket[outcome] / (this.#bucketUs / 1e7)) / 10);
    const figures = this.#buckets.map(({ latencies }) => latencies.figures());
    return {
      startUs: this.#startUs,
      bucketUs: this.#bucketUs,
      okPerSec: perSec('ok'),
      failPerSec: perSec('fail'),
      infoPerSec: perSec('info'),
      p50Us: figures.map((each) => each?.p50 ?? null),
      p95Us: figures.map((each) => each?.p95 ?? null),
      p99Us: figures.map((each) => each?.p99 ?? null),
    };
  }

  #bucketAt(timeNs: number): Bucket {
    const index = Math.floor((toUs(timeNs) - this.#startUs) / this.#bucketUs);
    return this.#buckets[Math.min(this.#buckets.length - 1, Math.max(0, index))]!;
  }
}

interface Bucket {
  ok: number;
  fail: number;
  info: number;
  readonly latencies: Latencies;
}

const emptyBucket = (): Bucket => ({ ok: 0, fail: 0, info: 0, latencies: new Latencies() });

export class FunctionTotals {
  readonly #byName = new Map<string, Bucket>();

  add({ f, outcome, callNs, endNs }: ShownOperation): void {
    const counted = this.#byName.get(f) ?? emptyBucket();
    this.#byName.set(f, counted);
    counted[outcome]++;
    if (outcome === 'ok' && endNs !== undefined) counted.latencies.add((endNs - callNs) / 1000);
  }

  /** In the order of their first occurrences. */
  figures(): FunctionFigures[] {
    return Array.from(this.#byName, ([f, { ok, fail, info, latencies }]) => ({
      name: textOfLine(f, 80),
      ok,
      fail,
      info,
      latencyUs: latencies.figures(),
    }));
  }
}
