/** Transactions on registers: a write is `["w", key, value]`; null means no value. */
import type { TransactionKind } from '../read-transactions.ts';

export const registerTransactions: TransactionKind = { write: 'w', isList: false };
