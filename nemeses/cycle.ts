/**
 * The generator that all nemeses share: a calm period, `start`, a fault period, `stop`, repeated.
 * Durations and faults depend only on the seed and the number of the cycle, so the same seed gives
 * the same faults in the same order. A slow start or stop only delays the following ones.
 */
import type { Random } from '../src/core/random.ts';
import type { Generator } from '../src/core/seams/generator.ts';
import type { Stability } from '../src/core/seams/stability.ts';
import { nsPerSecond } from '../src/core/time.ts';

export interface FaultCycleOptions {
  readonly random: Random;
  /** The ranges, in seconds, from which the lengths of calm and fault periods are drawn. */
  readonly stability: Stability;
  /** Replaces the length of the calm before the first fault. */
  readonly firstCalmSeconds?: number;
  /** Draws a fault: the value of its `start`. */
  draw(random: Random, isFirst: boolean): unknown;
}

/** Emits `start` with the drawn fault, later `stop`, and so on. */
export const faultCycle = (options: FaultCycleOptions): Generator =>
  inPeriod(options, 0, 'calm', undefined);

type Period = 'calm' | 'fault';

/**
 * The generator for one period of cycle number `ordinal`, counted from 0. It waits until the period
 * is over, and then emits the operation that ends it: `start` after a calm, `stop` after a fault.
 * `sinceNs` is when the period began; it is undefined until the generator is first called.
 */
function inPeriod(
  options: FaultCycleOptions,
  ordinal: number,
  period: Period,
  sinceNs: number | undefined,
): Generator {
  const { random, stability } = options;
  let lengthNs: number | undefined;
  return {
    step(context) {
      const beganNs = sinceNs ?? context.timeNs;
      const bounds = period === 'calm' ? stability.calmSeconds : stability.faultSeconds;
      const fixedSeconds =
        period === 'calm' && ordinal === 0 ? options.firstCalmSeconds : undefined;
      lengthNs ??=
        (fixedSeconds ?? secondsBetween(bounds, random.fork(`${period}/${ordinal}`))) * nsPerSecond;
      const dueNs = beganNs + lengthNs;
      // Wait while the period lasts, or while no thread is free to run the operation.
      if (context.timeNs < dueNs || context.free.length === 0) {
        const next = sinceNs === undefined ? inPeriod(options, ordinal, period, beganNs) : this;
        return { kind: 'pending', untilNs: dueNs, next };
      }
      return period === 'calm'
        ? {
            kind: 'operation',
            operation: {
              f: 'start',
              value: options.draw(random.fork(`fault/${ordinal}`), ordinal === 0),
            },
            next: inPeriod(options, ordinal, 'fault', undefined),
          }
        : {
            kind: 'operation',
            operation: { f: 'stop', value: null },
            next: inPeriod(options, ordinal + 1, 'calm', undefined),
          };
    },
    update(_context, entry) {
      // The period counts from when the previous `start` or `stop` completed. In the history, the
      // `process` of a nemesis is a string, and that of a client is a number.
      const completed = typeof entry.process === 'string' && entry.type !== 'invoke';
      return completed ? inPeriod(options, ordinal, period, entry.timeNs) : this;
    },
  };
}

const secondsBetween = ([min, max]: readonly [number, number], random: Random): number =>
  min + (max - min) * random.fraction();
