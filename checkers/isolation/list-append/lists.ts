/**
 * The kind of transaction that appends to lists and reads them. Its micro-operations are
 * `["append", key, value]` and `["r", key, list]`, where null is the empty list.
 */
import type { TransactionKind } from '../read-transactions.ts';

export const listTransactions: TransactionKind = { write: 'append', isList: true };
