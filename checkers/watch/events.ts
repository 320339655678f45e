/** Parses the events that watches received, and those that acknowledged writes imply. */
import type { Operation } from '../../src/core/history/operation.ts';
import { unexpectedValueError } from '../claims/values.ts';

export interface WatchEvent {
  readonly revision: number;
  /** The key as a string. */
  readonly key: string;
  /** The value as JSON. */
  readonly value: string;
  /** The watch that returned it, or the write itself. */
  readonly operation: Operation;
}

/**
 * The last revision whose events are no longer kept, if the response is like `{ compacted: 7 }`.
 */
export function compactedIn(response: unknown): number | undefined {
  const { compacted } = (response ?? {}) as { readonly compacted?: unknown };
  return Number.isSafeInteger(compacted) ? (compacted as number) : undefined;
}

/** The events of one response. Throws a `data` error if it is not a list of events. */
export function watchEventsOf(operation: Operation): WatchEvent[] {
  const { output } = operation;
  if (compactedIn(output) !== undefined) return [];
  if (!Array.isArray(output))
    throw unexpectedValueError(operation, output, 'a list of [revision, key, value]');
  return output.map((event: unknown) => {
    const [revision, key, value] = Array.isArray(event) ? (event as unknown[]) : [];
    if (!Number.isSafeInteger(revision) || key === undefined)
      throw unexpectedValueError(operation, event, '[revision, key, value]');
    return {
      revision: revision as number,
      key: typeof key === 'string' ? key : JSON.stringify(key),
      value: JSON.stringify(value ?? null),
      operation,
    };
  });
}

/** By revision, then by key: the first known event. */
export type KnownEvents = ReadonlyMap<number, ReadonlyMap<string, WatchEvent>>;

/** Collects the events of watches and of writes. A `write` returns its revision. */
export function knownEvents(
  operations: readonly Operation[],
  events: readonly WatchEvent[],
): KnownEvents {
  const known = new Map<number, Map<string, WatchEvent>>();
  for (const event of [...writtenEvents(operations), ...events]) {
    const ofRevision = known.get(event.revision) ?? new Map<string, WatchEvent>();
    known.set(event.revision, ofRevision);
    if (!ofRevision.has(event.key)) ofRevision.set(event.key, event);
  }
  return new Map([...known].toSorted(([a], [b]) => a - b));
}

/** The events that the acknowledged writes report themselves. */
export const writtenEvents = (operations: readonly Operation[]): WatchEvent[] =>
  operations
    .filter(({ f, outcome }) => f === 'write' && outcome === 'ok')
    .map((operation) => {
      const { key, input, output } = operation;
      if (!Number.isSafeInteger(output))
        throw unexpectedValueError(
          operation,
          output,
          'the revision of the write',
          operation.completeIndex,
        );
      return {
        revision: output as number,
        key: String(key),
        value: JSON.stringify(input ?? null),
        operation,
      };
    });
