/**
 * Collects the isolation anomalies that are not cycles, and formats transactions for messages.
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key.
 */
import type { IsolationTransaction } from '../../src/core/findings/isolation.ts';
import { describeAtom } from '../linearizability/models/values.ts';
import type { TransactionKind } from './read-transactions.ts';
import type { SimpleAnomalyName } from './levels/anomalies.ts';
import { completionIndexOf, invocationOf, mopKinds, type Transactions } from './transactions.ts';

/** An anomaly that is not a cycle: its transactions, the most relevant first, and a sentence. */
export interface SimpleAnomaly {
  readonly name: SimpleAnomalyName;
  readonly transactions: readonly number[];
  readonly description: string;
  /** If set, the report shows this instead of the standard explanation of the anomaly's name. */
  readonly meaning: string | undefined;
}

/** Collects anomalies: all are counted, and the first few of each name are kept. */
export interface SimpleAnomalies {
  add(
    name: SimpleAnomalyName,
    transactions: readonly number[],
    describe: () => string,
    meaning?: string,
  ): void;
  readonly counts: ReadonlyMap<SimpleAnomalyName, number>;
  readonly kept: readonly SimpleAnomaly[];
}

/** With `stepOf`, the first of each name in each step of a sweep is kept too. */
export function simpleAnomalyList(
  stepOf?: (transaction: number) => string | undefined,
): SimpleAnomalies {
  const counts = new Map<SimpleAnomalyName, number>();
  const kept: SimpleAnomaly[] = [];
  const namesInSteps = new Set<string>();
  return {
    add(name, transactions, describe, meaning) {
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      const nameInStep = `${stepOf?.(transactions[0]!)} ${name}`;
      if (count > keptMax && namesInSteps.has(nameInStep)) return;
      namesInSteps.add(nameInStep);
      kept.push({ name, transactions, description: describe(), meaning });
    },
    counts,
    kept,
  };
}

const keptMax = 3;

/** Formats the numbered transactions, keys, items and micro-operations of a history. */
export interface TransactionFormatter {
  /** `T12`, by the index of its invocation. */
  readonly name: (transaction: number) => string;
  readonly key: (key: number) => string;
  readonly value: (item: number) => string;
  /** The verb for a write: `append`, `write`. */
  readonly verb: string;
  /** The value that a read found, for example `[1, 2]` for a list. */
  readonly found: (mop: number) => string;
  readonly transaction: (transaction: number) => IsolationTransaction;
}

export function transactionFormatter(
  txns: Transactions,
  { isList, write }: TransactionKind,
): TransactionFormatter {
  const verb = write === 'w' ? 'write' : write;
  const value = (item: number) => describeAtom(txns.itemValue(item));
  const key = (number: number) => describeAtom(txns.keyNames[number]!);
  const found = (mop: number) => {
    const start = txns.mopAt[mop]!;
    const length = txns.mopLength[mop]!;
    if (!isList) return length === 0 ? 'nothing' : value(txns.found[start]!);
    const shown = Array.from(txns.found.subarray(start, start + length), value);
    return shown.length <= shownMax
      ? `[${shown.join(', ')}]`
      : `[${shown[0]}, … ${shown.slice(1 - shownMax).join(', ')}]`;
  };
  const describeMop = (mop: number) => {
    const keyName = key(txns.mopKey[mop]!);
    if (txns.mopKind[mop] === mopKinds.write)
      return `${verb} ${keyName} ${value(txns.mopAt[mop]!)}`;
    return txns.mopKind[mop] === mopKinds.read
      ? `read ${keyName} → ${found(mop)}`
      : `read ${keyName}`;
  };
  return {
    name: (t) => `T${invocationOf(txns, t)}`,
    key,
    value,
    found,
    verb,
    transaction: (t) => ({
      invokeIndex: invocationOf(txns, t),
      completeIndex: completionIndexOf(txns, t),
      process: txns.processNames[txns.process[t]!]!,
      outcome: (['ok', 'fail', 'info'] as const)[txns.outcome[t]!]!,
      description: Array.from({ length: txns.first[t + 1]! - txns.first[t]! }, (_, i) =>
        describeMop(txns.first[t]! + i),
      ).join(' · '),
    }),
  };
}

/** A longer list is shown as its first element, an ellipsis and its last elements. */
const shownMax = 12;
