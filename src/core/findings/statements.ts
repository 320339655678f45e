/** The picture of a finding about actions: their statements, interleaved. */

export interface LockWait {
  readonly connection: number;
  /** The holder's statement, such as `COMMIT`; or `error`, `disconnection` or `deadlock`. */
  readonly until: string;
}

/** The statements of a few actions side by side, in the order in which they were executed. */
export interface Interleaving {
  /** `deposit 17`. */
  readonly columns: readonly string[];
  readonly rows: readonly InterleavingRow[];
  /** By column: why its statements are only a guess, or `''`. */
  readonly guesses?: readonly string[];
}

export interface InterleavingRow {
  readonly timeNs: number;
  /** Absent for a fault or a note, which go across all columns. */
  readonly column?: number;
  readonly text: string;
  /** `request` begins a client's request, and `reply` ends it. By default it is a statement. */
  readonly kind?: 'request' | 'reply';
  /** The statement as it was sent, if `text` is a shorter form. */
  readonly fullText?: string;
  /** 0 is folded until a click. Where space is short, the highest are shown [1]. */
  readonly relevance?: number;
  /** The row stands for this many statements that were not kept. */
  readonly omitted?: number;
  /** It may belong to another action than that of its column. */
  readonly isGuess?: true;
  /** The callers of `place`, innermost first. */
  readonly callers?: readonly string[];
  /** `$1 = 3, $2 = 'paid'`. */
  readonly parameters?: string;
  readonly result?: string;
  /** `api-1 → db, connection 3`. */
  readonly connection?: string;
  readonly place?: string;
  /** Lock waits and injected delays. */
  readonly note?: string;
  /** An error, or a lost reply. */
  readonly trouble?: string;
}
