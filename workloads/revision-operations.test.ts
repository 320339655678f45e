import { expect, test } from 'vitest';
import { simulate } from '../src/core/generator/simulate.ts';
import { seededRandom } from '../src/core/random.ts';
import { ok } from '../src/core/seams/client.ts';
import type { OperationSpec } from '../src/core/seams/generator.ts';
import { revisionOperations } from './revision-operations.ts';

/** The operations on a store that keeps only the revisions after the last multiple of 200. */
function operationsOf(lacks: readonly string[] = []) {
  const asked: (OperationSpec & { readonly ahead: number; readonly isAtEdge: boolean })[] = [];
  let revision = 1;
  const respond = (operation: OperationSpec) => {
    const { from = NaN } = (operation.value ?? {}) as { readonly from?: number };
    const compacted = revision - (revision % 200);
    asked.push({ ...operation, ahead: from - revision, isAtEdge: from === compacted + 1 });
    const events = from > revision ? [] : [[revision, 'k', 1]];
    const watched = from <= compacted ? { compacted } : events;
    return { latencyNs: 1e6, completion: ok(operation.f === 'write' ? ++revision : watched) };
  };
  const random = seededRandom('a');
  const generator = revisionOperations({ random, concurrency: 12, options: {}, lacks });
  simulate({ generator, clientThreads: 12, operationsMax: 4000, respond });
  return asked;
}

test('watches begin in the future, in the past and at the edge of a compaction', () => {
  const watches = operationsOf().filter(({ f }) => f === 'watch');
  expect(watches.some(({ ahead }) => ahead > 200)).toBe(true);
  expect(watches.some(({ ahead }) => ahead < -20)).toBe(true);
  expect(watches.some(({ isAtEdge, ahead }) => isAtEdge && ahead < -20)).toBe(true);
});

test('no value is written twice, and a key is deleted only after it was created', () => {
  const writes = operationsOf().filter(({ f }) => f === 'write');
  const values = writes.flatMap(({ value }) => value ?? []);
  expect(new Set(values).size).toBe(values.length);
  const deletions = writes.filter(({ value }) => value === null);
  expect(deletions.length).toBeGreaterThan(100);
  for (const { key } of deletions)
    expect(writes.find((each) => each.key === key)!.value).not.toBeNull();
});

test('asks for progress only if the system offers that', () => {
  const asksProgress = (lacks: readonly string[]) =>
    operationsOf(lacks).some(({ f }) => f === 'read-progress');
  expect([asksProgress([]), asksProgress(['read-progress'])]).toEqual([true, false]);
});
