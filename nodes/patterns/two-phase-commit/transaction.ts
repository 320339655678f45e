/** The messages between coordinators and participants, and the records that each has on disk. */
import type { NodeId } from '../../../src/core/model/ids.ts';

/** Unique within a cluster, and never reused. */
export type TransactionId = string;

/** What a participant promised: it can commit, whatever happens, until it receives the outcome. */
export interface PreparedTransaction<Result, Change> {
  readonly transaction: TransactionId;
  readonly coordinator: NodeId;
  /** The keys that stay locked. */
  readonly keys: readonly string[];
  readonly result: Result;
  /** The changes that a commit applies. */
  readonly change: Change;
}

/** A coordinator's decision that some participants may not have applied yet. */
export interface Decision {
  readonly transaction: TransactionId;
  /** The timestamp of all writes of the transaction. */
  readonly at: number;
  readonly participants: readonly NodeId[];
}

export type ToParticipant<Work> =
  | { readonly kind: 'prepare'; readonly transaction: TransactionId; readonly work: Work }
  | { readonly kind: 'commit'; readonly transaction: TransactionId; readonly at: number }
  | { readonly kind: 'abort'; readonly transaction: TransactionId };

export type ToCoordinator<Result> =
  /** The participant does not own the keys, and has done nothing. */
  | { readonly kind: 'refused'; readonly transaction: TransactionId }
  /** The vote. It is repeated until the outcome is known. */
  | {
      readonly kind: 'prepared';
      readonly transaction: TransactionId;
      readonly result: Result;
    }
  /** The participant has applied the commit. */
  | { readonly kind: 'committed'; readonly transaction: TransactionId };

/** The records that a node writes to its log: three as a participant, two as a coordinator. */
export type TransactionRecord<Result, Change> =
  | ({ readonly kind: 'prepared' } & PreparedTransaction<Result, Change>)
  | { readonly kind: 'committed'; readonly transaction: TransactionId; readonly at: number }
  | { readonly kind: 'aborted'; readonly transaction: TransactionId }
  | ({ readonly kind: 'decided' } & Decision)
  | { readonly kind: 'finished'; readonly transaction: TransactionId };
