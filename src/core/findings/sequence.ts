/** The picture of a finding about actions: who sent what to whom, step by step. */

/** The types of the findings that have one. */
export const actionFindings: ReadonlySet<string> = new Set([
  'took-effect-twice',
  'acknowledged-but-lost',
  'refused-but-took-effect',
  'assertion-failed',
  'invariant-broken',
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
  /** Only its place in the order is known. */
  readonly untimed?: true;
  /** The story is about this step. */
  readonly stressed?: true;
}
