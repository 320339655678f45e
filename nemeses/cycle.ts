/**
 * The cycle of one nemesis: calm, a fault, its healing, and again from the start. Durations and
 * faults depend only on the seed and the number of the cycle, so the same seed gives the same
 * faults in the same order; a slow start or stop only delays the following ones.
 */
import type { Random } from '../src/core/random.ts';
import type { Generator } from '../src/core/seams/generator.ts';
import type { Stability } from '../src/core/seams/stability.ts';
import { nsPerSecond } from '../src/core/time.ts';

export interface Cycle {
  readonly random: Random;
  readonly stability: Stability;
  /** Replaces the length of the calm before the first fault. */
  readonly firstCalmSeconds?: number;
  /** Draws a fault: the value of its `start`. */
  draw(random: Random, isFirst: boolean): unknown;
}

/** Emits `start` with the drawn fault, later `stop`, and so on. */
export const cycle = (options: Cycle): Generator => turn(options, 0, 'calm', undefined);

type Part = 'calm' | 'fault';

/** `sinceNs`: when this part began; undefined until the generator is first called. */
function turn(options: Cycle, ordinal: number, part: Part, sinceNs: number | undefined): Generator {
  const { random, stability } = options;
  let lengthNs: number | undefined;
  return {
    step(context) {
      const beganNs = sinceNs ?? context.timeNs;
      const bounds = part === 'calm' ? stability.calmSeconds : stability.faultSeconds;
      const given = part === 'calm' && ordinal === 0 ? options.firstCalmSeconds : undefined;
      lengthNs ??=
        (given ?? secondsBetween(bounds, random.fork(`${part}/${ordinal}`))) * nsPerSecond;
      const dueNs = beganNs + lengthNs;
      if (context.timeNs < dueNs || context.free.length === 0) {
        const next = sinceNs === undefined ? turn(options, ordinal, part, beganNs) : this;
        return { kind: 'pending', untilNs: dueNs, next };
      }
      return part === 'calm'
        ? {
            kind: 'operation',
            operation: {
              f: 'start',
              value: options.draw(random.fork(`fault/${ordinal}`), ordinal === 0),
            },
            next: turn(options, ordinal, 'fault', undefined),
          }
        : {
            kind: 'operation',
            operation: { f: 'stop', value: null },
            next: turn(options, ordinal + 1, 'calm', undefined),
          };
    },
    update(_context, entry) {
      const completed = typeof entry.process === 'string' && entry.type !== 'invoke';
      return completed ? turn(options, ordinal, part, entry.timeNs) : this;
    },
  };
}

const secondsBetween = ([min, max]: readonly [number, number], random: Random): number =>
  min + (max - min) * random.fraction();
