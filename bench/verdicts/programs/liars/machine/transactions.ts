/** Transactions that run one after the other, with every version kept. */
import { Refusal } from '../rpc.ts';
import type { Calls } from './calls.ts';

export type Step = readonly [f: 'r' | 'w' | 'add' | 'append', key: string, value: unknown];

/** The value of its key after a step that writes. */
export function changed([f, , value]: Step, old: unknown): unknown {
  if (f === 'add') return Number(old) + Number(value);
  return f === 'append' ? [...((old as unknown[] | null) ?? []), value] : value;
}

export function transactionCalls(): Calls {
  const versions = new Map<string, [time: number, value: unknown][]>();
  let clock = 0;
  const read = (key: string, time = clock): unknown =>
    versions.get(key)?.findLast(([at]) => at <= time)?.[1] ?? null;
  function transact(steps: readonly Step[]): Step[] {
    clock += 1;
    return steps.map((step) => {
      const [f, key] = step;
      if (f === 'r') return [f, key, read(key)];
      versions.set(key, [...(versions.get(key) ?? []), [clock, changed(step, read(key))]]);
      return step;
    });
  }
  return {
    transact,
    'transact-with-time': (steps: readonly Step[]) => ({ steps: transact(steps), time: clock }),
    'read-snapshot'(keys: readonly string[], at: number | null) {
      const time = at ?? clock;
      if (time > clock) return new Refusal('snapshot-in-future');
      return { time, values: keys.map((key) => read(key, time)) };
    },
  };
}
