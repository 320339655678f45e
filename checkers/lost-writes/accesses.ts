/** Splits the operations of a history into reads and writes of single keys. */
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import type { Key } from '../../src/core/history/entry.ts';
import { entryPairsOf, type Operation, toOperation } from '../../src/core/history/operation.ts';
import { addTo } from '../claims/groups.ts';
import type { Meter } from '../meter.ts';

export interface SingleKeyAccess {
  readonly kind: 'read' | 'write';
  readonly key: Key | undefined;
  readonly value: unknown;
}

export interface RecordedAccess extends SingleKeyAccess {
  readonly operation: Operation;
  /** The node that the client asked. */
  readonly node: string | undefined;
}

/** The successful reads of a key, and the writes that may have happened, in order of completion. */
export type AccessesOfKey = Readonly<Record<'reads' | 'writes', readonly RecordedAccess[]>>;

export function keyHistoriesOf(
  history: HistoryEntries,
  accessesOf: (operation: Operation) => readonly SingleKeyAccess[],
  meter: Meter,
): AccessesOfKey[] {
  const byKey = new Map<Key | undefined, RecordedAccess[]>();
  for (const [invoke, completion] of entryPairsOf(eachEntry(history))) {
    const operation = toOperation(invoke, completion);
    if (operation.outcome === 'fail') continue;
    const node = completion?.node ?? invoke.node;
    for (const { kind, key, value } of accessesOf(operation)) {
      meter.step();
      meter.take(bytesPerAccess);
      addTo(byKey, key, { kind, key, value, operation, node });
    }
  }
  return Array.from(byKey.values(), (accesses) => ({
    reads: accesses.filter((each) => each.kind === 'read' && hasSucceeded(each)),
    writes: accesses.filter(({ kind }) => kind === 'write'),
  }));
}

const bytesPerAccess = 250;

export const hasSucceeded = ({ operation }: RecordedAccess): boolean => operation.outcome === 'ok';

/** The history index of the invocation. */
export const invokedAt = ({ operation }: RecordedAccess): number => operation.invokeIndex;

/** The history index of the completion; infinite for a write that may still take effect. */
export const completedAt = (access: RecordedAccess): number =>
  hasSucceeded(access) ? access.operation.completeIndex! : Infinity;
