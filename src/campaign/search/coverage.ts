/** Counts how often each pair of choices has been tested together, so that new pairs come first. */
import type { PairCoverage } from '../../core/model/search.ts';
import { type Choice, type Draw, nameOfChoice, optionNameIn } from './choice.ts';

/** By `pairKey`. */
export type PairCounts = Map<string, number>;

export const pairKey = (one: string, other: string): string =>
  JSON.stringify([one, other].toSorted());

const ofMixes = new Set(['fault', 'shape', 'rate']);

/** Steps follow each other, so two of them are no combination. */
function mayPair(one: Choice, other: Choice): boolean {
  const kinds = [one.kind, other.kind];
  if (kinds.includes('step')) return !kinds.every((kind) => kind === 'step' || ofMixes.has(kind));
  if (one.kind !== other.kind) return true;
  if (one.kind === 'setting' || one.kind === 'load')
    return optionNameIn(one.value) !== optionNameIn(other.value);
  return one.kind === 'fault';
}

export const pairsIn = (choices: Draw): string[] =>
  choices.flatMap((one, index) =>
    choices
      .slice(index + 1)
      .filter((other) => mayPair(one, other))
      .map((other) => pairKey(nameOfChoice(one), nameOfChoice(other))),
  );

export function addCounts(counts: PairCounts, added: Iterable<readonly [string, number]>): void {
  for (const [pair, count] of added) counts.set(pair, (counts.get(pair) ?? 0) + count);
}

export class Coverage {
  readonly tonight: PairCounts = new Map();
  readonly #earlier: ReadonlyMap<string, number>;
  /** With the runs in progress, and those that have tested nothing and would do so again. */
  readonly #attempts: PairCounts = new Map();

  constructor(earlier: ReadonlyMap<string, number>) {
    this.#earlier = earlier;
  }

  /** From 0 to 1. It is a mean, because a sum would favour the draws that leave little out. */
  noveltyOf(draw: Draw): number {
    const pairs = pairsIn(draw);
    const countOf = (pair: string): number =>
      (this.#earlier.get(pair) ?? 0) + (this.#attempts.get(pair) ?? 0);
    return pairs.reduce((sum, pair) => sum + 1 / (1 + countOf(pair)), 0) / (pairs.length || 1);
  }

  noteAttempt(draw: Draw): void {
    addCounts(this.#attempts, onceEach(draw));
  }

  noteTested(draw: Draw): void {
    addCounts(this.tonight, onceEach(draw));
  }

  among(choices: readonly Choice[]): PairCoverage {
    const pairs = pairsIn(choices);
    return {
      all: pairs.length,
      tonight: pairs.filter((pair) => this.tonight.has(pair)).length,
      ever: pairs.filter((pair) => this.tonight.has(pair) || this.#earlier.has(pair)).length,
    };
  }
}

const onceEach = (draw: Draw): (readonly [string, number])[] =>
  pairsIn(draw).map((pair) => [pair, 1]);
