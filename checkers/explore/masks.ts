/**
 * Hides the values that differ between two executions of the same requests, such as random tokens.
 * A mask covers one path into a JSON value. It keeps nulls and the lengths of lists, so a list with
 * one masked item still differs from a list with two.
 */
import { isAmount } from './names.ts';
import { timeAsNumber, timeAsText } from '../../src/core/text/time-forms.ts';

export const anyTime = '<time>';
export const anyValue = '<varies>';

/** A value, and its path such as `orders.total`. */
export type Sample = readonly [path: string, value: unknown];

export const json = (value: unknown): string => JSON.stringify(value ?? null);

export class Masks {
  readonly #paths = new Set<string>();

  /**
   * Each group has the samples of several repetitions of one execution. A path is masked if its
   * values differ within a group.
   */
  constructor(groups: readonly (readonly (readonly Sample[])[])[]) {
    for (const group of groups) {
      const [first, ...others] = group.map(leavesOf);
      for (const [path, values] of first ?? [])
        if (others.some((other) => json(other.get(path)?.toSorted()) !== json(values.toSorted())))
          this.#paths.add(path);
    }
  }

  has(path: string): boolean {
    return this.#paths.has(path);
  }

  /** Copies the value at `path`, with placeholders for its times and its masked leaves. */
  apply(path: string, value: unknown): unknown {
    return mapLeaves(path, value, (leafPath, leaf) => (this.has(leafPath) ? anyValue : leaf));
  }
}

/** The JSON of all the leaves, by their path. */
function leavesOf(samples: readonly Sample[]): Map<string, string[]> {
  const leaves = new Map<string, string[]>();
  for (const [path, value] of samples)
    mapLeaves(path, value, (leafPath, leaf) => {
      // `mapLeaves` only serves to visit the leaves here. Its copy is discarded.
      if (!leaves.has(leafPath)) leaves.set(leafPath, []);
      return leaves.get(leafPath)!.push(json(leaf));
    });
  return leaves;
}

/**
 * Copies a JSON value, with its times masked and `map` applied to each leaf. A key that looks like
 * an id counts as a leaf too, and the values of all such keys share one path.
 */
function mapLeaves(
  path: string,
  raw: unknown,
  map: (path: string, leaf: unknown) => unknown,
): unknown {
  const value = parsedIfJson(raw) ?? null;
  if (value === null) return null;
  if (typeof value !== 'object') return map(path, withoutTimes(path, value));
  if (Array.isArray(value)) return value.map((item) => mapLeaves(`${path}[]`, item, map));
  const entries = Object.entries(value).map(([name, item]) =>
    looksLikeId.test(name)
      ? ([String(map(`${path}{}`, name)), mapLeaves(`${path}.*`, item, map)] as const)
      : ([name, mapLeaves(`${path}.${name}`, item, map)] as const),
  );
  // Masked keys are all `<varies>`, so each gets its index appended. Otherwise the object would
  // lose entries. Sorting first makes the indexes independent of the keys' order.
  return Object.fromEntries(
    sortedByJson(entries).map(([name, item], i) => [name.includes('<') ? name + i : name, item]),
  );
}

/** Matches a key that starts with a digit, has two digits, or has a digit after a separator. */
const looksLikeId = /^\d|\d.*\d|[-_:]\d/;

export const sortedByJson = <T>(items: readonly T[]): T[] =>
  items
    .map((item) => ({ item, text: json(item) }))
    .toSorted((a, b) => Number(a.text > b.text) - Number(a.text < b.text))
    .map(({ item }) => item);

/**
 * Parses a string that holds a JSON object or array, because ORMs often store JSON in a text
 * column.
 */
function parsedIfJson(value: unknown): unknown {
  try {
    return typeof value === 'string' && /^[[{]/.test(value) ? JSON.parse(value) : value;
  } catch {
    return value;
  }
}

/**
 * Masks times by their format. Comparing repetitions would miss some, because two executions can
 * fall into the same second. A number that looks like a Unix time is kept if the name of its field
 * suggests an amount, such as `balance`.
 */
function withoutTimes(path: string, value: unknown): unknown {
  const text = String(value);
  const masked = text
    .replaceAll(timeAsText, anyTime)
    .replaceAll(timeAsNumber, (digits) => (isAmount(path.split('.').at(-1)!) ? digits : anyTime));
  return masked === text ? value : masked;
}
