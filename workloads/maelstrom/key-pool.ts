/**
 * The keys of Maelstrom's transaction and log workloads: a few are in use at a time, and each is
 * replaced after some writes.
 */
import type { Random } from '../../src/core/random.ts';
import type { Generator, OperationSpec } from '../../src/core/seams/generator.ts';
import { fromFunction } from '../../src/core/generator/operations.ts';
import { countOf, type MaelstromOptions } from './options.ts';

export const poolOptions: MaelstromOptions = {
  'key-count': 'how many keys are in use at a time [10]',
  'max-writes-per-key': 'the writes after which a key is replaced [16]',
};

export interface KeyPool {
  /** Draws a key. Some keys are much more likely than others, so that operations conflict. */
  key(): number;
  /** Draws a key, and a value that has not been written to it. */
  write(): [key: number, value: number];
}

export const poolSizeOf = (options: MaelstromOptions): [keys: number, writesMax: number] => [
  countOf(options, 'key-count', 10),
  countOf(options, 'max-writes-per-key', 16),
];

/**
 * A generator whose operations `draw` makes from a shared pool. Drawing changes the pool, so
 * operations are drawn in order and cached: the n-th is the same whenever it is asked for.
 */
export function drawnFromPool(
  random: Random,
  options: MaelstromOptions,
  draw: (pool: KeyPool, random: Random) => OperationSpec,
): Generator {
  const [count, writesMax] = poolSizeOf(options);
  const stream = random.fork('pool');
  const slots = Array.from({ length: count }, (_, key) => ({ key, writes: 0 }));
  let nextKey = count;
  // Squaring a fraction between 0 and 1 favours the first slots.
  const anySlot = () => slots[Math.floor(count * stream.fraction() ** 2)]!;
  const pool: KeyPool = {
    key: () => anySlot().key,
    write() {
      const slot = anySlot();
      if (slot.writes === writesMax) Object.assign(slot, { key: nextKey++, writes: 0 });
      return [slot.key, ++slot.writes];
    },
  };
  const drawn: OperationSpec[] = [];
  return fromFunction(random, (_, n) => {
    while (drawn.length <= n) drawn.push(draw(pool, stream));
    return drawn[n];
  });
}
