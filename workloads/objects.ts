/**
 * Generators shared by the workloads that use many small independent keys: for the load, for
 * recovery and for the final reads.
 */
import type { Key } from '../src/core/history/entry.ts';
import type { Generator, OperationSpec } from '../src/core/seams/generator.ts';
import type { WorkloadContext } from '../src/core/seams/workload.ts';
import type { Random } from '../src/core/random.ts';
import { fromFunction, inOrder } from '../src/core/generator/operations.ts';
import { perKey } from '../src/core/generator/per-key.ts';

/** Clients use this key to test whether the system works again. */
export const recoveryKey = 'recovery';

/** Write-once keys are integers like those of the load, since a client may rely on that. */
export const firstWriteOnceKey = 1_000_000;

const keysAtATime = 5;
/** By default, a key is replaced by a new one after this many operations. */
const operationsPerKey = 120;
/** How often each key is read at the end, so that more than one node serves it. */
const finalRounds = 2;

export const loadKeys = 'load.keys';

/** How many keys are in use at a time, if the option says. */
export const keyCountOf = ({ options }: Pick<WorkloadContext, 'options'>): number | undefined =>
  loadKeys in options ? Number(options[loadKeys]) : undefined;

/** Uses several keys at a time, each with its own share of the operations; then new keys. */
export const keysInTurn = (
  random: Random,
  operations: (random: Random, key: Key) => Generator,
  operationsMax = operationsPerKey,
  window = keysAtATime,
): Generator =>
  perKey({
    keys: (n) => n,
    window,
    operationsMax,
    generator: (key) => operations(random.fork(`key/${key}`), key),
  });

/**
 * Like `keysInTurn`, for a workload whose n-th operation on a key depends only on n and the key.
 */
export const operationsOnKeys = (
  random: Random,
  make: (drawn: Random, n: number, key: Key) => OperationSpec,
  operationsMax?: number,
): Generator =>
  keysInTurn(
    random,
    (ofKey, key) => fromFunction(ofKey, (drawn, n) => make(drawn, n, key)),
    operationsMax,
  );

export const readOf = (key: Key): OperationSpec => ({ f: 'read', key, value: null });

export const overwriteOf = (key: Key, value: number): OperationSpec => ({ f: 'write', key, value });

/** Reads every key in each round, and ends. `argumentOf` gives the value of each read. */
export const readEveryKey = (
  random: Random,
  keys: readonly Key[],
  f = 'read',
  argumentOf: (key: Key) => unknown = () => null,
): Generator =>
  fromFunction(random, (_, n) => {
    const key = keys[n % keys.length]!;
    return n < keys.length * finalRounds ? { f, key, value: argumentOf(key) } : undefined;
  });

/**
 * The operations with which a client thread tests whether the system works again after the faults.
 * It alternates between a change, made from a number that no other thread uses, and the function
 * `read` with `readArgument`.
 */
export const recoveryAttempts = (
  random: Random,
  { concurrency }: { readonly concurrency: number },
  thread: number,
  change: (unique: number) => Pick<OperationSpec, 'f' | 'value'>,
  read = 'read',
  readArgument: unknown = null,
): Generator =>
  fromFunction(random.fork('recovery'), (_, n) => ({
    ...(n % 2 === 0 ? change(n * concurrency + thread) : { f: read, value: readArgument }),
    key: recoveryKey,
  }));

/**
 * Runs these operations in order on the recovery key. Workloads use it for their trial: a short
 * probe of whether the system works.
 */
export const onRecoveryKey = (operations: readonly OperationSpec[]): Generator =>
  inOrder(operations.map((operation) => ({ ...operation, key: recoveryKey })));
