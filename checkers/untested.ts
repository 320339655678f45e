/**
 * Finds what a run has left untested whose nodes speak the protocol of Maelstrom, Jepsen's
 * workbench. The protocol allows a node to refuse any request, and a refused request violates
 * nothing.
 */
import type { Entry, History } from '../src/core/history/entry.ts';
import { eachEntry } from '../src/core/history/entry-columns.ts';
import { type Operation, entryPairsOf } from '../src/core/history/operation.ts';
import { operationKindOf } from './availability/kinds.ts';
import { counted } from './claims/shown.ts';

/** Names a kind of operation that was tried and never succeeded. */
export function kindWithoutSuccess(operations: readonly Operation[]): string | undefined {
  // Read-only transactions are the only kind that is not named after its function, and are skipped.
  // They are not among the operations that the run tries on the healthy system, so the few that the
  // load has may all fail by chance.
  const byKind = Map.groupBy(operations, ({ f, input }) => operationKindOf({ f, value: input }));
  for (const [kind, same] of byKind)
    if (kind === same[0]!.f && same.every(({ outcome }) => outcome !== 'ok'))
      return `no ${kind} succeeded in ${counted(same.length, 'attempt')}`;
  return undefined;
}

/** Names the nodes that got requests after the given index and served none. */
export function nodesWithoutSuccess(history: History, fromIndex: number): string | undefined {
  const isSelected = ({ process, index }: Entry) =>
    typeof process === 'number' && index > fromIndex;
  const unserved = new Set<string>();
  const served = new Set<string>();
  for (const [invoke, completion] of entryPairsOf(eachEntry(history), isSelected)) {
    const node = completion?.node ?? invoke.node;
    if (node !== undefined) (completion?.type === 'ok' ? served : unserved).add(node);
  }
  const nodes = [...unserved].filter((node) => !served.has(node));
  return nodes.length === 0 ? undefined : nodes.toSorted().join(', ');
}

/**
 * Describes the gap if no transaction read what another wrote. That must be checked, because a
 * store that forgets every transaction satisfies the weaker isolation levels.
 */
export function unreadTransactions(operations: readonly Operation[]): string | undefined {
  const committed = operations.filter(({ f, output }) => f === 'txn' && Array.isArray(output));
  return committed.length === 0 || committed.some(readsFromOthers)
    ? undefined
    : `none of ${counted(committed.length, 'transaction')} read what another one wrote`;
}

/**
 * Whether the transaction read a value that it did not write itself. Each step is `[f, key,
 * value]`, and a read returns a single value or a list.
 */
function readsFromOthers({ output }: Operation): boolean {
  const steps = (output as unknown[]).filter((step): step is unknown[] => Array.isArray(step));
  const isOwn = (key: unknown, value: unknown): boolean =>
    steps.some((step) => step[0] !== 'r' && step[1] === key && step[2] === value);
  return steps.some(
    ([f, key, read]) => f === 'r' && [read ?? []].flat().some((value) => !isOwn(key, value)),
  );
}
