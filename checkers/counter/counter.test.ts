import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaled } from '../../test/support/size.ts';
import { phaseProcess, type History } from '../../src/core/history/entry.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import {
  historyOfReference,
  judged,
  operationOf,
  type Reference,
  tapes,
  verdictOf,
} from '../claims/reference.fixture.ts';
import {
  allHistories,
  historyFrom,
  historyOf,
  type Kind,
  operationsOf,
} from '../linearizability/histories.fixture.ts';

const counting = (): Reference => {
  let count = 0;
  return {
    draw: (draw) =>
      [
        { f: 'read', value: null },
        { f: 'inc', value: null },
        { f: 'add', value: draw(9) - 4 },
        { f: 'dec', value: 2 },
      ][draw(4)]!,
    happen({ f, value }) {
      if (f === 'read') return { type: 'ok', value: count };
      count += f === 'inc' ? 1 : f === 'dec' ? -Number(value) : Number(value);
      return { type: 'ok', value };
    },
  };
};

const correct = (tape: readonly number[]): History =>
  historyOfReference(counting(), tape, { threads: 4, last: [{ f: 'read', value: null }] });

describe('counter', () => {
  const inc = ['0 invoke inc', '0 ok inc'];

  test('a read below what was acknowledged before it has lost something', async () => {
    expect(await judged('counter', [...inc, '1 invoke read', '1 ok read 0'])).toMatchObject({
      verdict: { verdict: 'invalid', kind: 'safety' },
      summary: 'client 1 read 0, expected 1',
      findings: [{ type: 'counter-too-low', entries: [2, 0] }],
    });
    expect(await verdictOf('counter', [...inc, '1 invoke read', '1 ok read 1'])).toBe('valid');
  });

  test('reads may disagree about an open increment, unless they must be monotonic', async () => {
    const lines = [...inc, '0 invoke inc', '1 invoke read', '1 ok read 2', '2 invoke read'];
    const monotonic = { monotonic: true };
    expect(await verdictOf('counter', [...lines, '2 ok read 1'])).toMatch(/^valid/);
    expect(await verdictOf('counter', [...lines, '2 ok read 2'], monotonic)).toMatch(/^valid/);
    expect(await verdictOf('counter', [...lines, '2 ok read 1'], monotonic)).toBe(
      'invalid (safety): stale-read',
    );
    const withDecrement = [...lines, '3 invoke dec', '2 ok read 1'];
    expect(await verdictOf('counter', withDecrement, monotonic)).toMatch(/^valid/);
  });

  test('an increment that failed does not count, one that is open or unknown may', async () => {
    const first = ['0 invoke add 10', '0 ok add 10'];
    const lines = [...first, '0 invoke add 5', '0 info add 5', '1 invoke add 2', '1 fail add 2'];
    for (const [read, verdict] of [
      [10, 'valid'],
      [15, 'valid'],
      [17, 'invalid (safety): counter-too-high'],
      [9, 'invalid (safety): counter-too-low'],
    ] as const)
      expect(await verdictOf('counter', [...lines, '2 invoke read', `2 ok read ${read}`])).toBe(
        verdict,
      );
  });

  test('an increment that is invoked after the read has ended does not explain it', async () => {
    const lines = ['1 invoke read', '1 ok read 1', ...inc];
    expect(await verdictOf('counter', lines)).toBe('invalid (safety): counter-too-high');
    const overlapping = ['1 invoke read', '0 invoke inc', '1 ok read 1', '0 ok inc'];
    expect(await verdictOf('counter', overlapping)).toBe('valid');
  });

  test('a rare finding is kept among many of another type', async () => {
    const low = Array.from({ length: 50 }, () => ['1 invoke read', '1 ok read 0']).flat();
    expect(await verdictOf('counter', [...inc, ...low, '1 invoke read', '1 ok read 2'])).toBe(
      'invalid (safety): counter-too-low: counter-too-high',
    );
  });

  test('a read of nil is 0: right before the first add, and too low after it', async () => {
    const nil = ['5 invoke read', '5 ok read null'];
    expect(await verdictOf('counter', [...nil, ...inc, '5 invoke read', '5 ok read 1'])).toBe(
      'valid',
    );
    expect(await verdictOf('counter', [...inc, ...nil])).toMatch(/^invalid/);
  });

  test('without a read there is nothing to judge, and what is no whole number is refused', async () => {
    expect(await verdictOf('counter', inc)).toBe('unknown (vacuous)');
    await expect(judged('counter', ['0 invoke add "x"'])).rejects.toThrow(
      'expected a whole number',
    );
    await expect(judged('counter', ['0 invoke read', '0 ok read 0.5'])).rejects.toThrow('entry 1');
    const large = ['0 invoke add 9007199254740991', '1 invoke add 9007199254740991'];
    expect(await verdictOf('counter', [large[0]!, '2 invoke read', '2 ok read 0'])).toMatch(
      /^unknown/,
    );
    await expect(judged('counter', large)).rejects.toThrow('entry 1: add has');
  });
});

describe('a counter whose reads may be stale', () => {
  const tooLow = 'invalid (safety): counter-too-low';
  const microsecond = 0.001;
  /** Reads that start one and three microseconds after an increment has ended. */
  const reads = (last: number) => [
    '0 invoke inc',
    '0 ok inc',
    '1 invoke read',
    '1 ok read 0',
    '1 invoke read',
    `1 ok read ${last}`,
  ];

  test('may miss an increment for as long as is allowed, and no longer', async () => {
    const patient = { staleMsMax: 2 * microsecond };
    expect(await verdictOf('counter', reads(1), patient)).toBe('valid');
    expect(await verdictOf('counter', reads(0), patient)).toBe(tooLow);
    expect(await verdictOf('counter', reads(1), { staleMsMax: microsecond / 2 })).toBe(tooLow);
  });

  test('may miss it until the final reads, if only they need all', async () => {
    const settled = (last: number) => {
      const { entries } = historyFrom(reads(last));
      const mark = {
        ...entries[0]!,
        process: phaseProcess,
        type: 'info',
        f: 'final-reads',
      } as const;
      return historyOf([mark, ...entries]);
    };
    const eventual = { eventual: true };
    expect(await verdictOf('counter', settled(1), eventual)).toBe('valid');
    expect(await verdictOf('counter', settled(0), eventual)).toBe(tooLow);
    expect(await verdictOf('counter', ['phase info load', ...reads(1)], eventual)).toBe('valid');
    expect(await verdictOf('counter', reads(2), eventual)).toBe(
      'invalid (safety): counter-too-high',
    );
  });
});

test('a correct counter never fails, and a last read off by more than all unknowns does', () =>
  fc.assert(
    fc.property(tapes, async (tape) => {
      const history = correct(tape);
      const hasAdd = history.entries.some(({ type, f }) => type === 'ok' && f !== 'read');
      const { verdict } = await judged('counter', history);
      expect(verdict.verdict).toBe(hasAdd ? 'valid' : 'unknown');
      const last = history.entries.at(-1)!;
      const beyond = history.entries.length * 4 + 1;
      for (const off of [beyond, -beyond]) {
        const planted = { ...last, value: (last.value as number) + off };
        const { findings } = await judged(
          'counter',
          historyOf(history.entries.with(last.index, planted)),
        );
        expect(findings.map(({ entries }) => entries)).toContainEqual([
          operationOf(history.entries, last),
        ]);
      }
    }),
    { numRuns: scaled(500) },
  ));

/**
 * Whether every read lies between the minimum and the maximum that some choice of increments gives.
 */
function isExplained(operations: readonly Operation[]): boolean {
  const increments = operations.filter(({ f, outcome }) => f !== 'read' && outcome !== 'fail');
  return operations
    .filter(({ f, outcome }) => f === 'read' && outcome === 'ok')
    .every((read) => {
      const sums = Array.from({ length: 2 ** increments.length }, (_, choice) =>
        increments.filter((_, i) => (choice >> i) % 2 === 1),
      )
        .filter((chosen) => chosen.every(({ invokeIndex }) => invokeIndex < read.completeIndex!))
        .filter((chosen) =>
          increments.every(
            (each) =>
              each.outcome !== 'ok' ||
              each.completeIndex! > read.invokeIndex ||
              chosen.includes(each),
          ),
        )
        .map((chosen) => chosen.reduce((sum, { input }) => sum + (input as number), 0));
      const value = read.output as number;
      return Math.min(...sums) <= value && value <= Math.max(...sums);
    });
}

test('every small history is judged as trying all choices of increments judges it', async () => {
  const kinds: Kind[] = [
    ...[2, -1].map((value): Kind => ({ f: 'add', value, type: 'ok' })),
    { f: 'add', value: 2, type: 'info' },
    { f: 'add', value: -1, type: 'fail' },
    ...[-1, 0, 1, 2, 4].map((value): Kind => ({ f: 'read', value, type: 'ok' })),
  ];
  const counts = { valid: 0, invalid: 0 };
  for (const history of allHistories(kinds, 3)) {
    const { verdict } = await judged('counter', history);
    if (verdict.verdict === 'unknown') continue;
    const expected = isExplained(operationsOf(history)) ? 'valid' : 'invalid';
    counts[expected]++;
    if (verdict.verdict !== expected) expect(history.entries).toBe(expected);
  }
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(300);
});
