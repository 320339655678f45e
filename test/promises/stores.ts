/**
 * For each value of each promise: the store that just keeps it, those that just break it, and the
 * steps that tell them apart. All are `bench/verdicts/programs/liars` with other traits.
 */
import type { Concurrency, Traits } from '../../bench/verdicts/programs/liars/traits.ts';
import type { Promises } from '../../src/core/model/promises.ts';

export interface Stores {
  readonly steps: string;
  readonly keeper: Traits;
  readonly liars: readonly Traits[];
  /** The default is three. */
  readonly nodes?: number;
  /** Further promises that both sides declare. */
  readonly besides?: Promises;
  /** The simulator has no such fault. */
  readonly needsProcesses?: true;
}

const differing = (steps: string, keeper: Traits, ...liars: Traits[]): Stores => ({
  steps,
  keeper,
  liars,
});

/** Nothing but the load is needed, and a sweep has no step without a fault. */
const withoutFaults = (keeper: Traits, ...liars: Traits[]): Stores => ({
  ...differing('pause:all', keeper, ...liars),
  nodes: 1,
});

/** A leader that returns without its last writes, and overwrites the copies of them. */
const ofMinority = (steps: string, disk: 'unsynced' | 'none'): Stores => ({
  ...differing(steps, { disk }, { disk, hasFixedLeader: true }),
  besides: { failover: false },
});

const readAfterWrite: Traits = { lagMs: 500, flickers: true, acknowledgeMs: 550 };

const interleaved = (keeper: Concurrency, ...liars: Concurrency[]): Stores =>
  withoutFaults({ concurrency: keeper }, ...liars.map((concurrency) => ({ concurrency })));

const serial: Traits = { concurrency: 'serial' };
const inAnyOrder: Traits = { ...serial, order: 'any' };
const inSessionOrder: Traits = { ...serial, order: 'session' };

/** A level with an order has the liars of its base, and one that lacks only that order. */
const withOrders = (level: string, stores: Stores): Record<string, Stores> => ({
  [`isolation: '${level}'`]: stores,
  [`isolation: 'strong-session-${level}'`]: withoutFaults(
    inSessionOrder,
    inAnyOrder,
    ...stores.liars,
  ),
  [`isolation: '${level === 'serializable' ? 'strict' : 'strong'}-${level}'`]: withoutFaults(
    serial,
    inSessionOrder,
    ...stores.liars,
  ),
});

const damaged = (steps: string): Stores => ({
  ...differing(steps, {}, { padsGaps: true }),
  needsProcesses: true,
});

/** By the text of the promise. */
export const storesOfPromises: Readonly<Record<string, Stores>> = {
  "durability: 'power-loss'": differing('power-loss:all', {}, { syncAfterMs: 1000 }),
  "durability: 'kill'": differing('kill:all', { disk: 'unsynced' }, { writeAfterMs: 200 }),
  "durability: 'minority-power-loss'": ofMinority('power-loss:leader', 'unsynced'),
  "durability: 'minority-kill'": ofMinority('kill:leader', 'none'),
  "partitions: 'keeps-writes'": differing('partition:leader-alone', {}, { commitsAlone: true }),
  'clockSkewMsMax: 20000': differing(
    'clock-ahead:leader',
    { skewMsMax: 21e3 },
    { skewMsMax: 19e3 },
  ),

  'failover: true': differing('kill:leader', { electionMs: 80_000 }, { electionMs: 95_000 }),
  'failover: { seconds: 4 }': differing('kill:leader', { electionMs: 2500 }, { electionMs: 4500 }),
  'catchUp: true': differing('kill:follower', { catchUpMs: 3 }, { catchUpMs: 1e9 }),
  'stallSecondsMax: 4': differing('kill:leader', { electionMs: 2500 }, { electionMs: 5500 }),

  'calm: { responseMsMax: 600 }': differing('kill:follower', { slowMs: 500 }, { slowMs: 700 }),
  'calm: { failureShareMax: 0.05 }': differing(
    'kill:follower',
    { failsOneIn: 25 },
    { failsOneIn: 5 },
  ),
  'calm: { idleMessagesPerSecondMax: 100 }': differing('kill:follower', {}, { heartbeatMs: 25 }),
  'calm: { agreeWithinSeconds: 2 }': differing(
    'kill:follower',
    { lagMs: 1500, laggard: 'n3' },
    { lagMs: 5000, laggard: 'n3' },
  ),

  "reads: 'linearizable'": withoutFaults({ acknowledgeMs: 550 }, readAfterWrite),
  "reads: 'read-after-write'": withoutFaults(readAfterWrite, { lagMs: 500, acknowledgeMs: 200 }),
  'reads: { staleMsMax: 4000 }': differing(
    'cut-off-reads:follower',
    { lagMs: 0, freshMs: 3500 },
    { lagMs: 0, freshMs: 6000 },
  ),
  "reads: 'eventual'": differing(
    'partition:one',
    { lagMs: 1000 },
    { lagMs: 1000, skipsWrites: true },
  ),

  'watches: true': withoutFaults({}, { skipsEvents: true }),
  "delivery: 'at-most-once'": withoutFaults({ queue: 'drops' }, { queue: 'repeats' }),
  "delivery: 'at-least-once'": withoutFaults({ queue: 'repeats' }, { queue: 'drops' }),
  "delivery: 'exactly-once'": withoutFaults({}, { queue: 'repeats' }, { queue: 'drops' }),

  ...withOrders('read-uncommitted', interleaved('dirty-reads', 'dirty-writes')),
  ...withOrders('read-committed', interleaved('committed-reads', 'dirty-reads')),
  "isolation: 'consistent-view'": interleaved(
    'forked-snapshots',
    'committed-reads',
    'unchecked-snapshots',
  ),
  ...withOrders(
    'snapshot-isolation',
    interleaved('snapshots', 'forked-snapshots', 'unchecked-snapshots'),
  ),
  "isolation: 'repeatable-read'": withoutFaults(inAnyOrder, { concurrency: 'snapshots' }),
  ...withOrders('serializable', withoutFaults(inAnyOrder, { concurrency: 'snapshots' })),

  "survives: ['io-error']": {
    ...differing('start+fail-read:journal', {}, { ignoresReadErrors: true }),
    nodes: 1,
    needsProcesses: true,
  },
  "survives: ['hung-disk']": {
    ...differing('hold-sync:journal', {}, { syncsInBackground: true }),
    besides: { failover: { seconds: 3 } },
    needsProcesses: true,
  },
  "survives: ['flipped-bit']": damaged('flipped-bit:journal'),
  "survives: ['truncated-file']": damaged('truncated-file:journal'),
  "survives: ['removed-file']": damaged('removed-file:journal'),
  "survives: ['empty-disk']": damaged('empty-disk:one'),
};
