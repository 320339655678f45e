/**
 * Keeps a run's keys apart from the data of a cluster that is not empty. The prefix is added
 * between the workload and the session, so the history has the same keys as any other run.
 */
import { randomUUID } from 'node:crypto';
import type { Session, System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { bindCalls } from '../clients/session-calls.ts';

/**
 * The prefix is not drawn from the seed, because a seed may be run twice. It has no punctuation,
 * which some databases ignore when they sort and others forbid in names.
 */
export const newKeyPrefix = (): string => `dsp${randomUUID().slice(-12)}x`;

type Call = (...args: unknown[]) => Promise<unknown>;
type Rename = (key: unknown) => unknown;
/** Wraps a call, given functions that add the prefix to a key and remove it. */
type Wrap = (call: Call, add: Rename, remove: Rename) => Call;

const unchanged: Wrap = (call) => call;
const firstIsKey: Wrap =
  (call, add) =>
  (key, ...rest) =>
    call(add(key), ...rest);

/** Renames the element at `index` of each row. */
const inColumn = (index: number, rows: unknown, rename: Rename): unknown[][] =>
  (rows as unknown[][]).map((row) =>
    row.map((cell, column) => (column === index ? rename(cell) : cell)),
  );

/** The calls whose only key is their first argument. */
const withOneKey = [
  'get',
  'put',
  'compare-and-set',
  'get-with-time',
  'put-with-time',
  'add-to-counter',
  'read-counter',
  'add-to-set',
  'read-set',
  'enqueue',
  'dequeue',
  'append-to-log',
  'read-log',
  'lock',
  'unlock',
  'write-with-token',
  'propose-decree',
  'read-decree',
  'read-siblings',
  'write-sibling',
  'delete-siblings',
];

/** How each call gets the prefix. A workload with any other call is refused. */
const wraps: Readonly<Record<string, Wrap>> = {
  ...Object.fromEntries(withOneKey.map((name) => [name, firstIsKey])),
  'next-id': unchanged,
  members: unchanged,
  'suspected-nodes': unchanged,
  // The key is at index 0 in a row of a scan, and at index 1 in a step of a transaction.
  scan: (call, add, remove) => async (from, to, signal) =>
    inColumn(0, await call(add(from), add(to), signal), remove),
  transact: (call, add, remove) => async (steps, signal) =>
    inColumn(1, await call(inColumn(1, steps, add), signal), remove),
  'transact-with-time': (call, add, remove) => async (steps, signal) => {
    const result = (await call(inColumn(1, steps, add), signal)) as { readonly steps: unknown };
    return { ...result, steps: inColumn(1, result.steps, remove) };
  },
  'read-snapshot': (call, add) => (keys, time, signal) =>
    call((keys as unknown[]).map(add), time, signal),
};

/** `calls` are those of `checkedCalls`, so their results have the right shape. */
export function withKeyPrefix(calls: Session, prefix: string): Session {
  const add: Rename = (key) => `${prefix}${key as string}`;
  const remove: Rename = (key) =>
    typeof key === 'string' && key.startsWith(prefix) ? key.slice(prefix.length) : key;
  return Object.fromEntries(
    Object.entries(calls).map(([name, call]) => [name, wraps[name]!(call as Call, add, remove)]),
  );
}

/**
 * Why the workload's keys cannot get a prefix, as words that follow "the workload"; undefined if
 * they can.
 */
export function whyNoPrefix(workload: Workload, system: System): string | undefined {
  if (workload.namesItsKeys) return 'names its keys itself';
  const calls = Object.keys(bindCalls(workload, system)?.calls ?? {});
  const others = calls.filter((name) => !Object.hasOwn(wraps, name));
  return others.length === 0 ? undefined : `uses the whole store (${others.join(', ')})`;
}
