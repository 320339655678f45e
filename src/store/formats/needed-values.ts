/**
 * Which operations need a value: invocations of writes and completions of reads. If it is absent, a
 * part of the line was lost, because an empty value is written as null (`nil`).
 *
 * Other entries often leave it out: the invocation of a read, the completion of a write, a lock.
 */
import type { EntryType } from '../../core/history/entry.ts';

const writes = [
  'write',
  'put',
  'append',
  'cas',
  'compare-and-set',
  'add',
  'remove',
  'enqueue',
  'txn',
];
const reads = ['read', 'get', 'dequeue', 'drain', 'txn'];

const needing: Readonly<Record<EntryType, ReadonlySet<string>>> = {
  invoke: new Set(writes),
  ok: new Set(reads),
  fail: new Set(),
  info: new Set(),
};

/** Whether a client's entry of the type must have a value. */
export const needsValue = (type: EntryType, f: string): boolean => needing[type].has(f);
