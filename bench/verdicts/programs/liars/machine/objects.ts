/** Registers, sets, counters, logs, locks and the like. */
import type { Value } from 'dsp-harness';
import type { Calls } from './calls.ts';

export function objectCalls(): Calls {
  const values = new Map<string, Value>();
  const times = new Map<string, number>();
  const lists = new Map<string, readonly number[]>();
  let clock = 0;
  const get = (key: string): Value => values.get(key) ?? null;
  const put = (key: string, value: Value): void => void values.set(key, value);
  const swap = (key: string, from: Value, to: Value): boolean =>
    get(key) === from && Boolean(values.set(key, to));
  const list = (key: string): readonly number[] => lists.get(key) ?? [];
  const append = (key: string, element: number): number =>
    lists.set(key, [...list(key), element]).get(key)!.length - 1;
  const without = (key: string, seen: readonly number[] | null): number[] =>
    list(key).filter((each) => !seen?.includes(each));
  return {
    get,
    put,
    'compare-and-set': swap,
    scan: (from: string, to: string) =>
      [...values]
        .filter(([key]) => from <= key && key < to)
        .toSorted(([a], [b]) => (a < b ? -1 : 1)),
    'add-to-set': (key: string, element: number) => void append(key, element),
    'read-set': list,
    'add-to-counter': (key: string, amount: number) => put(key, Number(get(key)) + amount),
    'read-counter': (key: string) => Number(get(key)),
    'next-id': () => ++clock,
    'append-to-log': append,
    'read-log': (key: string, from: number) => [...list(key).entries()].slice(from),
    'get-with-time': (key: string) => [get(key), times.get(key) ?? 0],
    'put-with-time'(key: string, value: Value) {
      put(key, value);
      times.set(key, ++clock);
      return clock;
    },
    lock: (key: string) => swap(key, null, 1),
    unlock: (key: string) => put(key, null),
    members: () => process.env['MEMBERS']!.split(','),
    'propose-decree': (key: string, value: number) => (swap(key, null, value) ? value : get(key)),
    'read-decree': get,
    'read-siblings': (key: string) => ({ values: list(key), context: list(key) }),
    'write-sibling': (key: string, value: number, seen: number[] | null) =>
      void lists.set(key, [...without(key, seen), value]),
    'delete-siblings': (key: string, seen: number[] | null) =>
      void lists.set(key, without(key, seen)),
  };
}
