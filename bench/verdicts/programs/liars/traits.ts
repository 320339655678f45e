/** How the store differs from one that keeps every promise. Each trait is on or near a boundary. */

export interface Traits {
  /** What the log survives. By default it is synced. */
  readonly disk?: 'unsynced' | 'none';
  /** Changes are synced, or even written, only this long after they count as stored. */
  readonly syncAfterMs?: number;
  readonly writeAfterMs?: number;
  /** A failed read of the log is taken for an empty one. */
  readonly ignoresReadErrors?: true;
  /** A follower fills the entries that its disk has lost with blanks. */
  readonly padsGaps?: true;
  /** Syncs do not block the heartbeats, so nobody replaces a leader whose disk hangs. */
  readonly syncsInBackground?: true;

  /** n1 leads for ever, and its log overwrites the others. */
  readonly hasFixedLeader?: true;
  /** A leader acknowledges what only it has stored. */
  readonly commitsAlone?: true;
  readonly electionMs?: number;
  readonly heartbeatMs?: number;
  /** After a restart, a node takes this long for each entry that it applies. */
  readonly catchUpMs?: number;
  /** A jump of the wall clock by more than this expires all data. */
  readonly skewMsMax?: number;
  readonly exitsOnSkew?: true;
  /** A node that was paused logs a panic, and goes on. */
  readonly panicsAfterPause?: true;
  /** A node refuses its files once it has started this often. */
  readonly startsMax?: number;

  /** Reads skip the log, and see what the node had applied this long ago. */
  readonly lagMs?: number;
  /** Reads lag only once the node has run for this long. */
  readonly lagsAfterMs?: number;
  /** Only this node lags. */
  readonly laggard?: string;
  /** Every other read sees what the node has applied, in spite of `lagMs`. */
  readonly flickers?: true;
  /** Writes are acknowledged this long after they are applied. */
  readonly acknowledgeMs?: number;
  /** With `lagMs`, a node serves reads only for this long after it was last up to date. */
  readonly freshMs?: number;
  /** With `lagMs`, n3 never shows some of the writes. */
  readonly skipsWrites?: true;

  readonly queue?: 'drops' | 'repeats';
  readonly skipsEvents?: true;
  /** How transactions interleave, and before which earlier ones they may be serialised. */
  readonly concurrency?: Concurrency;
  readonly order?: 'any' | 'session';

  /** One in twenty requests takes this long. */
  readonly slowMs?: number;
  /** One in so many requests fails. */
  readonly failsOneIn?: number;
}

export type Concurrency =
  | 'dirty-writes'
  | 'dirty-reads'
  | 'committed-reads'
  | 'unchecked-snapshots'
  | 'forked-snapshots'
  | 'snapshots'
  | 'serial';

export const traits = JSON.parse(process.env['TRAITS'] ?? '{}') as Traits;
