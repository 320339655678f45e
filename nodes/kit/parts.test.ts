import { describe, expect, test } from 'vitest';
import { replaceableParts } from './parts.ts';

const shows = { under: ['kill'], as: ['not-linearizable'] };
const double = (n: number): number => 2 * n;
const half = (n: number): number => n / 2;

const parts = replaceableParts({
  grow: {
    pattern: 'quorum',
    part: double,
    bugs: {
      'adds-one': { mistake: 'adds one instead of doubling', shows, part: (n) => n + 1 },
      triples: { mistake: 'triples instead of doubling', shows, part: (n) => 3 * n },
    },
  },
  shrink: {
    pattern: 'heartbeat',
    part: half,
    bugs: { 'does-nothing': { mistake: 'returns what it got', shows, part: (n) => n } },
    bugsOf: { quorum: { thirds: { mistake: 'takes a third', shows, part: (n) => n / 3 } } },
  },
});

describe('parts that bugs can replace', () => {
  test('are the correct ones where no bug is planted', () => {
    expect(parts.with([])).toEqual({ grow: double, shrink: half });
  });

  test('a bug replaces its own part only', () => {
    const { grow, shrink } = parts.with(['quorum/triples']);
    expect(grow(4)).toBe(12);
    expect(shrink).toBe(half);
  });

  test('a bug of another pattern can replace the same part', () => {
    expect(parts.with(['quorum/thirds']).shrink(9)).toBe(3);
  });

  test('bugs in different parts can be planted together', () => {
    const { grow, shrink } = parts.with(['heartbeat/does-nothing', 'quorum/adds-one']);
    expect([grow(4), shrink(4)]).toEqual([5, 4]);
  });

  test('two in the same part cannot, but the same one twice can', () => {
    expect(() => parts.with(['quorum/triples', 'quorum/adds-one'])).toThrow(
      '--bug: quorum/adds-one and quorum/triples replace the same part; plant one',
    );
    expect(parts.with(['quorum/triples', 'quorum/triples']).grow(1)).toBe(3);
  });

  test('a bug that is not known is refused with the nearest', () => {
    expect(() => parts.with(['quorum/tripels'])).toThrowError(
      expect.objectContaining({
        code: 'usage',
        message: '--bug: quorum/tripels is not known',
        hint: expect.stringContaining('did you mean quorum/triples?') as string,
      }),
    );
  });

  test('every bug is listed with its pattern, its description and what shows it', () => {
    expect(parts.bugs.map(({ id }) => id)).toEqual([
      'quorum/adds-one',
      'quorum/triples',
      'heartbeat/does-nothing',
      'quorum/thirds',
    ]);
    expect(parts.bugs[0]).toEqual({
      id: 'quorum/adds-one',
      mistake: 'adds one instead of doubling',
      shows,
    });
  });
});
