/**
 * Checks that all watches and writes agree on what each revision did to each key, and that every
 * event was written.
 */
import { addTo } from '../claims/groups.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import { type KnownEvents, type WatchEvent, writtenEvents } from './events.ts';

/**
 * Returns a finding for each event that contradicts another, or that was never written. `seen` are
 * the events that watches received, and `known` has the first event of each revision and key.
 */
export function disagreements(
  operations: readonly Operation[],
  seen: readonly WatchEvent[],
  known: KnownEvents,
): Finding[] {
  const writes = new Map<string, Operation[]>();
  for (const operation of operations) {
    if (operation.f !== 'write') continue;
    addTo(
      writes,
      nameOf(String(operation.key), JSON.stringify(operation.input ?? null)),
      operation,
    );
  }
  const contradicted = [...writtenEvents(operations), ...seen].flatMap((event) =>
    disagreement(event, known.get(event.revision)!.get(event.key)!),
  );
  const unwritten = seen.flatMap((event) =>
    unexpected(event, writes.get(nameOf(event.key, event.value)) ?? []),
  );
  return [...contradicted, ...unwritten];
}

const nameOf = (key: string, value: string): string => JSON.stringify([key, value]);

function disagreement(event: WatchEvent, known: WatchEvent): Finding[] {
  if (event.value === known.value) return [];
  const { revision, key } = event;
  const summary = `revision ${revision} gave ${key} the value ${known.value}, and the value ${event.value}`;
  return [violation('inconsistent-event', summary, [event.operation, known.operation])];
}

function unexpected(
  { revision, key, value, operation }: WatchEvent,
  writes: readonly Operation[],
): Finding[] {
  const explains = writes.some(
    ({ outcome, invokeIndex }) => outcome !== 'fail' && invokeIndex < operation.completeIndex!,
  );
  if (explains) return [];
  const summary = `a watch saw ${value} written to ${key} at revision ${revision}, but it had not been written`;
  return [violation('unexpected-event', summary, [operation, ...writes])];
}
