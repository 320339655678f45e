/** What a system guarantees, as data. `src/core/promises` has the meaning of each promise. */
import { survivableDamages } from '../faults/disk-damage.ts';
import type { CalmBounds } from './calm.ts';

/** The harshest crash that acknowledged writes survive, the weakest promise first. */
export const durabilities = [
  'none',
  'minority-kill',
  'kill',
  'minority-power-loss',
  'power-loss',
] as const;
export const deliveries = ['at-most-once', 'at-least-once', 'exactly-once'] as const;
export const partitionOutcomes = ['may-lose-writes', 'keeps-writes'] as const;
export const readLevels = ['eventual', 'read-after-write', 'linearizable'] as const;
export const survivableFaults = ['io-error', 'hung-disk', ...survivableDamages] as const;

export type Durability = (typeof durabilities)[number];
export type Delivery = (typeof deliveries)[number];
export type PartitionOutcome = (typeof partitionOutcomes)[number];
export type Reads = (typeof readLevels)[number] | { readonly staleMsMax: number };
export type SurvivableFault = (typeof survivableFaults)[number];

/** What a system guarantees. Square brackets give what a run assumes without a declaration. */
export interface Promises {
  /** The harshest crash that acknowledged writes survive ['power-loss']. */
  readonly durability?: Durability;
  /** Whether acknowledged writes survive when a node is cut off or paused ['keeps-writes']. */
  readonly partitions?: PartitionOutcome;
  /** A lost leader is replaced, within 90 s or this time [true with `leader-and-followers`]. */
  readonly failover?: boolean | { readonly seconds: number };
  /** A replica that is behind goes on applying [true with `high-water-mark`]. */
  readonly catchUp?: boolean;
  /** How old a read may be ['linearizable', or what the stock client assumes]. */
  readonly reads?: Reads;
  /** A watch delivers every change, once and in order [judged by workloads that watch]. */
  readonly watches?: true;
  /** The isolation level of transactions, such as 'snapshot-isolation' ['strict-serializable']. */
  readonly isolation?: string;
  /** How often a queue delivers ['exactly-once' for `dequeue`, 'at-least-once' for `receive`]. */
  readonly delivery?: Delivery;
  /** How wrong a node's wall clock may be [60000]. */
  readonly clockSkewMsMax?: number;
  /** The faults of disks that it survives, besides failed writes and a full disk [none]. */
  readonly survives?: readonly SurvivableFault[];
  /** The longest time without a success while a majority is up and connected [not judged]. */
  readonly stallSecondsMax?: number;
  /** Bounds that it keeps while no fault is active [not judged]. */
  readonly calm?: CalmBounds;
}

/** Each fault that a system survives is a promise of its own. */
export type PromiseName = Exclude<keyof Promises, 'survives'> | SurvivableFault;

/**
 * Where a promise comes from: `promises`, another `setting`, a `pattern`, the documents of a
 * built-in `product`, or dsp's default. Only the first must be tested for a sweep to pass.
 */
export const promiseOrigins = ['declared', 'setting', 'pattern', 'product', 'assumed'] as const;
export type PromiseOrigin = (typeof promiseOrigins)[number];

export interface RunPromises {
  readonly values: Promises;
  readonly origins: Readonly<Partial<Record<PromiseName, PromiseOrigin>>>;
}

/** Longer than common leases and lock timeouts. */
export const assumedClockSkewMs = 60_000;

export const isSurvivable = (name: string): name is SurvivableFault =>
  survivableFaults.some((each) => each === name);
