/**
 * Reads, writes and compare-and-sets of one register, and how a client performs them: shared by the
 * workloads on registers.
 */
import { fail } from '../src/core/seams/client.ts';
import type { Generator, OperationSpec } from '../src/core/seams/generator.ts';
import type { Value } from '../src/core/seams/system.ts';
import type { Perform, Workload, WorkloadContext } from '../src/core/seams/workload.ts';
import type { Random } from '../src/core/random.ts';
import { fromFunction } from '../src/core/generator/operations.ts';
import { workloadRefusals } from '../src/core/model/workload-refusals.ts';
import { keyCountOf, keysInTurn, onRecoveryKey } from './objects.ts';
import type { RegisterCalls } from './register-calls.ts';

/** How many of 20 operations are reads and writes. The rest are compare-and-sets. */
const share = { read: 10, write: 7 };

/**
 * If the n-th operation writes, it writes n, so no value of a key is written twice. A
 * compare-and-set expects the last value written before it in this order, and so succeeds if the
 * clients happen to keep that order. A system without compare-and-set gets a write instead.
 */
export const registerOperations =
  ({ lacks = [] }: Pick<WorkloadContext, 'lacks'>) =>
  (random: Random): Generator =>
    fromFunction(random, (drawn, n): OperationSpec => {
      const kind = kindOf(drawn);
      if (kind === 'read') return read();
      return kind === 'write' || lacks.includes('compare-and-set')
        ? { f: 'write', value: n }
        : { f: 'compare-and-set', value: [lastWritten(random, n), n] };
    });

export const registerLoad = (context: WorkloadContext): Generator =>
  keysInTurn(context.random, registerOperations(context), undefined, keyCountOf(context));

/**
 * Draws the kind of an operation from the first number of its own random stream. So `lastWritten`
 * can recompute the kinds of earlier operations without creating them.
 */
function kindOf(drawn: Random): 'read' | 'write' | 'compare-and-set' {
  const choice = drawn.integer(1, 20);
  if (choice <= share.read) return 'read';
  return choice <= share.read + share.write ? 'write' : 'compare-and-set';
}

/**
 * The value of the last writing operation before the n-th, or null. It forks the same stream that
 * `fromFunction` gave that operation.
 */
function lastWritten(random: Random, n: number): Value {
  for (let before = n - 1; before >= 0; before--)
    if (kindOf(random.fork(String(before))) !== 'read') return before;
  return null;
}

/**
 * A short probe of whether the system works: a write, a compare-and-set and a read. If several
 * clients do this at once, the last writer still finds its own value, so at least one
 * compare-and-set succeeds. `lacks` lists the calls that the system does not offer.
 */
export const registerTrial = ({ lacks = [] }: WorkloadContext, unique: number): Generator => {
  const first = unique;
  const second = unique + 1;
  const swaps = lacks.includes('compare-and-set')
    ? []
    : [{ f: 'compare-and-set', value: [first, second] }];
  return onRecoveryKey([{ f: 'write', value: first }, ...swaps, read()]);
};

/** A fresh key holds nothing, so the comparison fails. */
export const refusedWriteOf: NonNullable<Workload['refusedWriteOf']> = (key, { lacks = [] }) =>
  lacks.includes('compare-and-set') ? undefined : { f: 'compare-and-set', key, value: [1, 2] };

const read = (): OperationSpec => ({ f: 'read', value: null });

export const registerClient = (session: RegisterCalls): Readonly<Record<string, Perform>> => ({
  read: ({ key }, signal) => session.get(String(key), signal),
  async write({ key, value }, signal) {
    await session.put(String(key), value as Value, signal);
    return value;
  },
  async 'compare-and-set'({ key, value }, signal) {
    const [from, to] = value as [Value, Value];
    const isSwapped = await session['compare-and-set'](String(key), from, to, signal);
    return isSwapped ? value : otherValue;
  },
});

/**
 * The result of a refused compare-and-set. One error object is shared, because each new one
 * captures a stack, and most comparisons fail.
 */
const otherValue = fail(workloadRefusals.otherValue);
