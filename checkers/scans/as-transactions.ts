/**
 * Converts writes and scans of rows to transactions on registers: a scan reads every row in its
 * range.
 */
import { eachEntry } from '../../src/core/history/entry-columns.ts';
import { type Entry, type History, phaseProcess } from '../../src/core/history/entry.ts';
import { eachOperation, type Operation } from '../../src/core/history/operation.ts';
import { stringsBetween } from '../../src/core/data/sorted.ts';
import { scanRangeOf, rowsOf, rowWritten } from './results.ts';

export type RowAccess = readonly ['r' | 'w', row: string, value: unknown];

/**
 * Returns the clients' entries as `txn` entries, with the same indexes. A scan reads each row in
 * its range that appears anywhere in the history, and reads null for one that it did not find. The
 * marks of phases are kept.
 */
export function asTransactions(history: History): History {
  const operations = [...eachOperation(history)];
  const names = operations.flatMap((operation) => rowsIn(operation).map(([name]) => name));
  const rows = [...new Set(names)].toSorted();
  // The steps of each operation, under the history indexes of its invocation and its completion.
  const stepsOf = new Map<number, readonly RowAccess[]>();
  for (const operation of operations) {
    const { f, invokeIndex, completeIndex = invokeIndex } = operation;
    const found = new Map(rowsIn(operation));
    const steps: readonly RowAccess[] =
      f === 'write'
        ? [['w', ...rowWritten(operation)]]
        : stringsBetween(rows, ...scanRangeOf(operation)).map((name) => [
            'r',
            name,
            found.get(name) ?? null,
          ]);
    stepsOf.set(invokeIndex, steps).set(completeIndex, steps);
  }
  const entries = eachEntry(history)
    .filter(({ index, process }) => stepsOf.has(index) || process === phaseProcess)
    .map((entry): Entry =>
      entry.process === phaseProcess
        ? entry
        : Object.assign({}, entry, { f: 'txn', value: stepsOf.get(entry.index) }),
    );
  return { header: history.header, entries: [...entries], torn: history.torn };
}

function rowsIn(operation: Operation) {
  if (operation.f === 'write') return [rowWritten(operation)];
  return operation.outcome === 'ok' ? rowsOf(operation) : [];
}
