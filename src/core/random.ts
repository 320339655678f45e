/**
 * All randomness of a run comes from one seeded root, forked by label:
 * `root.fork('nemesis').fork('partition')`.
 *
 * A fork depends on the seed and the labels alone, never on how much its parent has drawn, so
 * adding a draw in one place changes nothing in another. The same seed gives the same plan,
 * operations and faults. Renaming a label changes every run that draws from it, recorded seeds too.
 */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import type { RandomGenerator } from 'pure-rand/types/RandomGenerator';

/** A stream of random draws. Each draw advances it; `fork` does not. */
export interface Random {
  /** An independent stream named by `label`. */
  fork(label: string): Random;
  /** An integer from `min` to `max`, both included. */
  integer(min: number, max: number): number;
  /** A number from 0 (included) to 1 (excluded). */
  fraction(): number;
  chance(probability: number): boolean;
  /**
   * A fraction for an integer, such as a moment. It depends only on the seed, the labels and that
   * number, and does not advance the stream.
   */
  fractionAt(counter: number): number;
  /** One of the items; throws on an empty list. */
  pick<T>(items: readonly T[]): T;
  /** The items in a random order; the argument is not changed. */
  shuffle<T>(items: readonly T[]): T[];
}

/** The root stream of `seed`, which is an integer or any string. */
export const seededRandom = (seed: number | string): Random =>
  new SeededRandom(fnv1a(fnvBasis, String(seed)));

class SeededRandom implements Random {
  /** The unfinished hash of `seed/label/…`, from which a fork continues. */
  readonly #pathHash: number;
  /** The finished hash, which seeds this stream's own draws. */
  readonly #root: number;
  /** Created by the first draw: many streams are only forked. */
  #generator: RandomGenerator | undefined;

  constructor(pathHash: number) {
    this.#pathHash = pathHash;
    this.#root = finalised(pathHash);
  }

  fork(label: string): Random {
    return new SeededRandom(fnv1a(this.#pathHash, `/${label}`));
  }

  integer(min: number, max: number): number {
    return uniformInt((this.#generator ??= xoroshiro128plus(this.#root)), min, max);
  }

  fraction(): number {
    return this.integer(0, 0x7fff_ffff) / 0x8000_0000;
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  fractionAt(counter: number): number {
    // Spreads the counter by the golden ratio, hashes it, and scales the upper 31 bits to [0, 1).
    return (finalised(this.#root + Math.imul(counter, 0x9e3779b1)) >>> 1) / 0x8000_0000;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('cannot pick from an empty list');
    return items[this.integer(0, items.length - 1)]!;
  }

  shuffle<T>(items: readonly T[]): T[] {
    const order = [...items];
    for (let last = order.length - 1; last > 0; last--) {
      const other = this.integer(0, last);
      [order[last], order[other]] = [order[other]!, order[last]!];
    }
    return order;
  }
}

/** A number between the bounds, with every order of magnitude equally likely. */
export const logUniform = (random: Random, min: number, max: number): number =>
  min * (max / min) ** random.fraction();

/**
 * FNV-1a over UTF-16 code units, then the finaliser of MurmurHash3, so that labels that differ in
 * one letter give unrelated streams.
 */
export function hash32(text: string): number {
  return finalised(fnv1a(fnvBasis, text));
}

const fnvBasis = 0x811c9dc5 | 0;

function fnv1a(hash: number, text: string): number {
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}

/** Every bit of the result depends on every bit of `hash`. */
function finalised(hash: number): number {
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) | 0;
}
