import { describe, expect, test } from 'vitest';
import type { Entry } from '../core/history/entry.ts';
import { entryPairsOf } from '../core/history/operation.ts';
import { OperationSample, toShown } from './shown-operations.ts';

/** This many sequential reads; every tenth fails. */
const reads = (operations: number): Entry[] =>
  Array.from({ length: operations }, (_, i): readonly Entry[] => {
    const common = { process: 0, f: 'read', value: i };
    return [
      { ...common, index: 2 * i, timeNs: 2 * i, type: 'invoke' },
      { ...common, index: 2 * i + 1, timeNs: 2 * i + 1, type: i % 10 === 0 ? 'fail' : 'ok' },
    ];
  }).flat();

function sampleOf(entries: Iterable<Entry>, named: ReadonlySet<number>, max?: number) {
  const sample = new OperationSample(named, max);
  for (const pair of entryPairsOf(entries)) sample.add(toShown(pair));
  return sample.shown();
}

describe('the operations shown', () => {
  test('are all of them up to the limit', () => {
    const { count, shown } = sampleOf(reads(100), new Set(), 100);
    expect(count).toBe(100);
    expect(shown.map((each) => each.input)).toEqual(Array.from({ length: 100 }, (_, i) => i));
  });

  test.each([31, 100, 1000])('beyond it keep what is named and rare, of %d', (operations) => {
    const named = new Set([2 * 23 + 1]);
    const { count, shown, indexOfEntry } = sampleOf(reads(operations), named, 30);
    expect(count).toBe(operations);
    expect(shown).toHaveLength(30);
    const failed = shown.filter((each) => each.outcome === 'fail').length;
    expect(failed).toBe(Math.min(15, Math.ceil(operations / 10)));
    expect(shown[indexOfEntry(2 * 23)!]?.invokeIndex).toBe(2 * 23);
    expect(shown.map((each) => each.invokeIndex)).toEqual(
      shown.map((each) => each.invokeIndex).toSorted((a, b) => a - b),
    );
  });

  test('are spread over the whole history', () => {
    const { shown } = sampleOf(reads(100_000), new Set(), 100);
    const gaps = shown.slice(1).map((each, i) => each.invokeIndex - shown[i]!.invokeIndex);
    expect(Math.max(...gaps)).toBeLessThan(5000);
    expect(shown.at(-1)!.invokeIndex).toBeGreaterThan(195_000);
  });

  test('are found by the entry of their invocation and by that of their completion', () => {
    const { indexOfEntry } = sampleOf(reads(5), new Set());
    expect([indexOfEntry(6), indexOfEntry(7), indexOfEntry(99)]).toEqual([3, 3, undefined]);
  });

  test('know when the client gave up, though the end of the operation is unknown', () => {
    const [invoke, completion] = reads(1);
    expect(toShown([invoke!, { ...completion!, type: 'info' }])).toMatchObject({
      returnNs: Infinity,
      endNs: 1,
    });
  });
});
