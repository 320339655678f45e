/**
 * The transactions in a node's log: those that it has promised to commit as a participant, and
 * those that it has decided to commit as a coordinator.
 */
import type { ReplicatedState } from '../low-water-mark/replicated-state.ts';
import type {
  Decision,
  PreparedTransaction,
  TransactionId,
  TransactionRecord,
} from './transaction.ts';

export interface TransactionTable<Result, Change> extends ReplicatedState<Saved<Result, Change>> {
  /** In doubt: the outcome is not known here. */
  readonly prepared: ReadonlyMap<TransactionId, PreparedTransaction<Result, Change>>;
  readonly decided: ReadonlyMap<TransactionId, Decision>;
  apply(record: TransactionRecord<Result, Change>): void;
}

interface Saved<Result, Change> {
  readonly prepared: readonly PreparedTransaction<Result, Change>[];
  readonly decided: readonly Decision[];
}

/** `install` applies the changes of a transaction that was committed at this time. */
export function transactionTable<Result, Change>(
  install: (change: Change, at: number) => void,
): TransactionTable<Result, Change> {
  const prepared = new Map<TransactionId, PreparedTransaction<Result, Change>>();
  const decided = new Map<TransactionId, Decision>();
  return {
    prepared,
    decided,
    apply(record) {
      const { kind, transaction } = record;
      if (kind === 'prepared') prepared.set(transaction, record);
      else if (kind === 'decided') decided.set(transaction, record);
      else if (kind === 'finished') decided.delete(transaction);
      else {
        const promised = prepared.get(transaction);
        // A commit that is received twice may be written twice.
        if (promised !== undefined && kind === 'committed') install(promised.change, record.at);
        prepared.delete(transaction);
      }
    },
    save: () => ({ prepared: [...prepared.values()], decided: [...decided.values()] }),
    load(saved) {
      for (const each of saved.prepared) prepared.set(each.transaction, each);
      for (const each of saved.decided) decided.set(each.transaction, each);
    },
  };
}
