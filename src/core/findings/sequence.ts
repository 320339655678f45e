/** The sequence diagram of a finding about actions. */

/** The finding types that have a sequence diagram. */
export const actionFindings: ReadonlySet<string> = new Set([
  'took-effect-twice',
  'acknowledged-but-lost',
  'refused-but-took-effect',
  'assertion-failed',
  'invariant-broken',
  'half-done',
  'write-not-read',
  'overwritten-under-lease',
]);

export interface SequenceStep {
  /** From the run's origin. */
  readonly timeNs: number;
  /** A `lost` step is a request or a reply that did not arrive. */
  readonly kind: 'request' | 'reply' | 'lost' | 'fault' | 'note';
  /** A node, or a client such as `client 3`. Faults and notes have none. */
  readonly from?: string;
  readonly to?: string;
  readonly text: string;
  /** The line of the user's code that sent it. */
  readonly place?: string;
  /** The action that it is known to belong to: `deposit 17`. */
  readonly action?: string;
  /** Its position in the order is known, but not its time. */
  readonly untimed?: true;
  /** Highlighted: the finding is about this step. */
  readonly stressed?: true;
}
