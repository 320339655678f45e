/**
 * Parses the history of one key in a store that keeps concurrent values (siblings): what each write
 * replaces, and what each read returned.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Meter } from '../meter.ts';
import { listOutput } from '../claims/values.ts';
import { atom, type Atom } from '../linearizability/models/values.ts';

/** A write or a deletion that may have happened. */
export interface Write {
  readonly operation: Operation;
  /** Undefined for a deletion. */
  readonly value: Atom | undefined;
  /** The writes whose values its client had read before: it replaces all of them. */
  replaces: readonly Write[];
}

export interface SiblingsResponse {
  readonly operation: Operation;
  readonly writes: readonly Write[];
  /** Values that had not been written by then. */
  readonly unwritten: readonly Atom[];
}

export interface KeyHistory {
  /** In the order of their invocations. */
  readonly writes: readonly Write[];
  readonly responses: readonly SiblingsResponse[];
  /** A value that was written twice, if any: a read of it does not identify the write. */
  readonly ambiguous: Atom | undefined;
}

export const siblingFunctions = ['read', 'write', 'blind-write', 'delete'] as const;

/**
 * Parses one key's operations. A write replaces the values in the last successful read of its
 * process. A blind write replaces nothing, and reads that did not succeed are ignored.
 */
export function historyOfKey(operations: readonly Operation[]): KeyHistory {
  const writes = operations.filter(mayHaveWritten).map((operation): Write => ({
    operation,
    value: operation.f === 'delete' ? undefined : atom(operation.input),
    replaces: [],
  }));
  const values = writes.filter(({ value }) => value !== undefined);
  const byValue = new Map(values.map((write) => [write.value, write]));
  const responses = new Map(
    operations
      .filter(({ f, outcome }) => f === 'read' && outcome === 'ok')
      .map((read) => [read, responseOf(read, byValue)]),
  );
  const byOperation = new Map(writes.map((write) => [write.operation, write]));
  const lastResponses = new Map<Operation['process'], SiblingsResponse>();
  for (const operation of operations) {
    const response = responses.get(operation);
    if (response !== undefined) lastResponses.set(operation.process, response);
    const write = byOperation.get(operation);
    if (write === undefined || operation.f === 'blind-write') continue;
    write.replaces = lastResponses.get(operation.process)?.writes ?? [];
  }
  const ambiguous = values.find((write) => byValue.get(write.value) !== write)?.value;
  return { writes, responses: [...responses.values()], ambiguous };
}

const mayHaveWritten = ({ f, outcome }: Operation): boolean => f !== 'read' && outcome !== 'fail';

function responseOf(operation: Operation, byValue: ReadonlyMap<unknown, Write>): SiblingsResponse {
  const values = [...new Set(listOutput(operation).map(atom))];
  const writes = values.flatMap((value) => {
    const write = byValue.get(value);
    const isEarlier = (write?.operation.invokeIndex ?? Infinity) < operation.completeIndex!;
    return isEarlier ? [write!] : [];
  });
  const written = new Set(writes.map(({ value }) => value));
  return { operation, writes, unwritten: values.filter((value) => !written.has(value)) };
}

/**
 * All writes that were replaced, directly or indirectly, with the write that did so. Only writes
 * invoked at `sinceIndex` or later are considered, because a write is always later than those it
 * replaces.
 */
export function replacedBy(
  writes: readonly Write[],
  meter: Meter,
  sinceIndex = 0,
): ReadonlyMap<Write, Write> {
  const replaced = new Map<Write, Write>();
  const pending = [...writes];
  for (let write = pending.pop(); write !== undefined; write = pending.pop())
    for (const older of write.replaces) {
      meter.step();
      if (older.operation.invokeIndex < sinceIndex || replaced.has(older)) continue;
      replaced.set(older, write);
      pending.push(older);
    }
  return replaced;
}
