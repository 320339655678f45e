/**
 * Finds reads that did not return the state at their timestamp: the value of the last write that is
 * not later.
 *
 * Each key is checked in timestamp order. An unanswered write has no timestamp; if that explains
 * the reads, it is placed at the first read that shows it, or left out:
 *
 *   time 10: wrote 1 · 20: read 1 · 30: read 2 · 40: read 1
 *                                        │            └ wrong: 2 had replaced 1
 *                                        └ right if the write of 2 was never answered
 *
 * That is exact for transactions that write one key. For others each key is checked separately.
 */
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import { shown } from '../claims/shown.ts';
import type { Transaction } from './transactions.ts';

interface Event {
  readonly transaction: Transaction;
  readonly time: number;
  /**
   * Order within one timestamp: a transaction's reads come before its writes, and read-only
   * transactions come last, because they see the writes of their timestamp.
   */
  readonly place: 'read' | 'write' | 'read alone';
  readonly value: unknown;
}

const places: readonly Event['place'][] = ['read', 'write', 'read alone'];

export function wrongStates(transactions: readonly Transaction[]): Finding[] {
  const events = new Map<string, Event[]>();
  const unanswered = new Map<string, Map<unknown, Transaction>>();
  for (const transaction of transactions) {
    const { time, reads, writes } = transaction;
    for (const [key, value] of writes)
      if (time === undefined) ofKey(unanswered, key, () => new Map()).set(value, transaction);
      else ofKey(events, key, () => []).push({ transaction, time, place: 'write', value });
    if (time === undefined) continue;
    const place = writes.size === 0 ? 'read alone' : 'read';
    for (const [key, value] of reads)
      ofKey(events, key, () => []).push({ transaction, time, place, value });
  }
  return [...events].flatMap(([key, ofOne]) =>
    wrongStateOf(key, ofOne, unanswered.get(key) ?? new Map<unknown, Transaction>()),
  );
}

function ofKey<Value>(all: Map<string, Value>, key: string, make: () => Value): Value {
  const value = all.get(key) ?? make();
  all.set(key, value);
  return value;
}

function wrongStateOf(
  key: string,
  events: readonly Event[],
  unanswered: ReadonlyMap<unknown, Transaction>,
): Finding[] {
  const inOrder = events.toSorted(
    (a, b) => a.time - b.time || places.indexOf(a.place) - places.indexOf(b.place),
  );
  const replaced = new Set<unknown>();
  /** The key's value, and the last time at which it is known to have had it. */
  let [value, knownAt]: [unknown, number] = [null, Number.NEGATIVE_INFINITY];
  let writer: Transaction | undefined;
  for (const event of inOrder) {
    if (event.value !== value) {
      const by = event.place === 'write' ? event.transaction : unanswered.get(event.value);
      const mayHaveHappened =
        by !== undefined && event.time > knownAt && event.time > (by.after?.time ?? -Infinity);
      if (event.place !== 'write' && (!mayHaveHappened || replaced.has(event.value)))
        return [wrongState(key, event, value, writer)];
      replaced.add(value);
      value = event.value;
      writer = by;
    }
    knownAt = event.time;
  }
  return [];
}

function wrongState(
  key: string,
  { transaction: { operation }, time, value }: Event,
  right: unknown,
  writer: Transaction | undefined,
): Finding {
  return violation(
    'wrong-snapshot',
    `client ${operation.process} read ${shown(value)} in ${key} at time ${time}, when it was ${shown(right)}`,
    [operation, ...(writer === undefined ? [] : [writer.operation])],
  );
}
