/** The table of a finding about actions: their database statements and requests, interleaved. */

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
  /**
   * Where space is short, the most relevant rows are shown. Rows with 0 are collapsed. Default 1.
   */
  readonly relevance?: number;
  /** The row stands for this many statements that were not kept. */
  readonly omitted?: number;
  /** The statement may belong to a different action than its column says. */
  readonly isGuess?: true;
  /** The callers of `place`, innermost first. */
  readonly callers?: readonly string[];
  /** `$1 = 3, $2 = 'paid'`. */
  readonly parameters?: string;
  readonly result?: string;
  /** `api-1 → db, connection 3`. */
  readonly connection?: string;
  /** The line of the user's code that sent it. */
  readonly place?: string;
  /** Lock waits and injected delays. */
  readonly note?: string;
  /** An error, or a lost reply. */
  readonly trouble?: string;
}
