/** Finds the final reads of a history, and each node's last result for each object. */
import { type Entry, type Key, phaseProcess } from '../../src/core/history/entry.ts';
import { type Operation, pair } from '../../src/core/history/operation.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { finalWrites } from '../../src/core/model/key-retries.ts';

/** The value that a node returned in its last reads of an object, all of which returned it. */
export interface LastResult {
  readonly node: NodeId;
  readonly value: unknown;
  /**
   * When the first of these reads returned, and when the last was called. The value did not differ
   * in between.
   */
  readonly sinceNs: number;
  readonly untilNs: number;
  /** The history index of the last read's invocation. */
  readonly entry: number;
}

/** One object that was read, with each node's result for the same read. */
export interface ReadObject {
  readonly key: Key | undefined;
  readonly results: readonly LastResult[];
}

/**
 * The operations that read everything a last time. In a run of dsp they follow the mark
 * `final-reads`; in other histories they are the reads after the last operation of any other kind.
 */
export function finalReadsIn(entries: readonly Entry[]): readonly Operation[] {
  const mark = entries.findLast(
    ({ process, f }) => process === phaseProcess && f === 'final-reads',
  );
  const { operations } = pair(entries);
  const lastOther = operations.findLast(({ f }) => f !== 'read');
  const sinceIndex = mark?.index ?? lastOther?.completeIndex ?? lastOther?.invokeIndex ?? -1;
  const end = entries.findLast(({ process, f }) => process === phaseProcess && f === finalWrites);
  const untilIndex = end?.index ?? Infinity;
  return operations.filter(
    ({ invokeIndex }) => invokeIndex > sinceIndex && invokeIndex < untilIndex,
  );
}

export function finalResultsIn(entries: readonly Entry[]): readonly ReadObject[] {
  const nodeOf = new Map(entries.map(({ index, node }) => [index, node]));
  return lastResults(finalReadsIn(entries), (entry) => nodeOf.get(entry));
}

/**
 * Groups the operations by object and keeps each node's last result. `nodeOf` returns the node that
 * served an entry.
 */
export function lastResults(
  operations: readonly Operation[],
  nodeOf: (entry: number) => NodeId | undefined,
): readonly ReadObject[] {
  const objects = new Map<string, { key: Key | undefined; results: Map<NodeId, LastResult> }>();
  for (const operation of operations) {
    const { f, key, input, output, outcome, invokeIndex, completeIndex, callNs, returnNs } =
      operation;
    const node = completeIndex === undefined ? undefined : nodeOf(completeIndex);
    if (outcome !== 'ok' || completeIndex === undefined || node === undefined) continue;
    const request = JSON.stringify([f, key, input]);
    const object = objects.get(request) ?? { key, results: new Map<NodeId, LastResult>() };
    objects.set(request, object);
    const before = object.results.get(node);
    const isSame =
      before !== undefined && serializeResult(before.value) === serializeResult(output);
    object.results.set(node, {
      node,
      value: output,
      sinceNs: isSame ? before.sinceNs : returnNs,
      untilNs: callNs,
      entry: invokeIndex,
    });
  }
  return Array.from(objects.values(), ({ key, results }) => ({
    key,
    results: [...results.values()].toSorted((a, b) => a.node.localeCompare(b.node)),
  }));
}

export const serializeResult = (value: unknown): string => JSON.stringify(value) ?? 'nothing';
