/** Entries can be restored from columns unchanged. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nodeId } from '../model/ids.ts';
import { eachEntry, entryCount, operationCount } from './entry-columns.ts';
import { type Entry, isClient } from './entry.ts';
import { columnsOfEntries, operationsIn } from './paired-entries.ts';
import { operationAt, pair } from './operation.ts';

const entries = fc
  .array(
    fc.record(
      {
        step: fc.integer({ min: 1, max: 3 }),
        process: fc.oneof(
          fc.integer({ min: -1, max: 3 }),
          fc.constantFrom('nemesis:kill' as const, 'phase' as const),
        ),
        type: fc.constantFrom('invoke', 'ok', 'fail', 'info'),
        f: fc.constantFrom('read', 'write', 'txn'),
        key: fc.constantFrom(0, 7, '7', 1.5, 2 ** 40),
        value: fc.jsonValue(),
        error: fc.constantFrom('timeout', 'refused'),
        node: fc.constantFrom(1, 2).map(nodeId),
      },
      { requiredKeys: ['step', 'process', 'type', 'f', 'value'] },
    ),
    { maxLength: 40 },
  )
  .map((said): Entry[] => {
    let index = -1;
    return said.map(({ step, ...each }) => ({
      index: (index += step),
      timeNs: 3 * index,
      ...each,
    }));
  });

test('any entries survive a round trip through columns', async () => {
  await fc.assert(
    fc.property(entries, (history) => {
      const columns = columnsOfEntries(history);
      expect([...eachEntry({ entries: [], columns })]).toEqual(history);
      expect(entryCount({ entries: [], columns })).toBe(history.length);
      const invocations = history.filter(
        ({ type, process }) => type === 'invoke' && isClient(process),
      );
      expect(operationCount(columns)).toBe(invocations.length);
    }),
  );
});

test('an operation can be rebuilt from the rows of its entries', async () => {
  await fc.assert(
    fc.property(entries, (history) => {
      const columns = columnsOfEntries(history);
      const { operations, problems } = pair(history);
      if (problems.length === 0) expect(operationsIn(columns)).toEqual(operations);
      else
        expect(() => operationsIn(columns)).toThrowError(
          `entry ${problems[0]!.index}: ${problems[0]!.problem}`,
        );
      const placeOf = new Map(history.map(({ index }, place) => [index, place]));
      for (const operation of operations) {
        const { invokeIndex, completeIndex } = operation;
        const completed = completeIndex === undefined ? -1 : placeOf.get(completeIndex)!;
        expect(operationAt(columns, placeOf.get(invokeIndex)!, completed)).toEqual(operation);
      }
    }),
  );
});

test('indexes that do not grow, or do not fit, are refused', () => {
  const at = (index: number): Entry => {
    return { index, timeNs: 0, process: 0, type: 'invoke', f: 'read', value: null };
  };
  for (const indexes of [[0, 0], [1, 0], [-1], [0.5], [2 ** 31], [Number.NaN]])
    expect(() => columnsOfEntries(indexes.map(at))).toThrowError('must be whole numbers that grow');
});
