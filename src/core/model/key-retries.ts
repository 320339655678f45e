/** The marks with which a run records that it retried keys whose reads or writes had failed. */
import type { Key } from '../history/entry.ts';

export type KeyAccess = 'read' | 'write';

/** The `f` of the mark that ends the final reads. Only the final writes follow it. */
export const finalWrites = 'final-writes';

/** The `f` of the mark for final reads without keys, of which none succeeded within the bound. */
export const finalReadsFailed = 'final-reads-failed';

/** The `f` of the mark after each round of retries. Its value is a `RetryRound`. */
export const keysRetried = 'keys-retried';

export interface RetryRound {
  readonly access: KeyAccess;
  /** The keys that failed at every node in this round. */
  readonly keys: readonly Key[];
  /** Whether the same operation succeeded on another key in this round. */
  readonly othersWorked: boolean;
  /** Only if the retries end here because this time has passed. */
  readonly boundSeconds?: number;
}

/** A key must fail in this many rounds, because an election can explain one or two. */
export const retryRoundsMin = 3;
