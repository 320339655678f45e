/** Wrong on purpose: leases that end too early, and a store that does not check tokens. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { fencing, type MakeFencing } from './fencing.ts';
import { leaseTable } from './lease-table.ts';
import { timedLeases, type MakeLeases } from './lease.ts';

export const leaseBugs = {
  'wall-clock-expiry': {
    mistake: 'ends leases by the wall clock, which may jump',
    shows: { under: ['clock'], as: ['held-by-two', 'leases-last-their-time'] },
    part: (env, options) =>
      timedLeases(env, options, {
        table: leaseTable(),
        now: () => env.wallNow(),
        countsFrom: () => env.wallNow(),
      }),
  },
  'no-extension-on-election': {
    mistake: 'as a new leader, treats leases that it did not renew itself as expired',
    shows: {
      under: ['kill', 'succession', 'pause'],
      as: ['held-by-two', 'leases-last-their-time'],
    },
    part: (env, options) =>
      timedLeases(env, options, {
        table: leaseTable(),
        now: () => env.monotonicNow(),
        countsFrom: () => Number.NEGATIVE_INFINITY,
      }),
  },
  // etcd revoked leases that were alive: a leader that had hung and was deposed still expired
  // leases, and its revocations were forwarded to the new leader
  // (https://github.com/etcd-io/etcd/issues/15247).
  'deposed-leader-revokes': {
    mistake: 'keeps revoking leases after it was deposed, even those renewed since',
    shows: { under: ['pause'], as: ['held-by-two', 'leases-last-their-time'] },
    part(env, options) {
      const table = leaseTable();
      const revoking = timedLeases(env, options, {
        table: { ...table, revoke: ({ key, token }) => table.release(key, token) },
        now: () => env.monotonicNow(),
        countsFrom: () => env.monotonicNow(),
      });
      return { ...revoking, leads: (isLeader) => void (isLeader && revoking.leads(true)) };
    },
  },
} satisfies PlantedBugs<MakeLeases>;

/** A store that accepts writes of holders whose leases are over. */
export const fencingBugs = {
  'no-fencing': {
    mistake: 'accepts writes of every former holder of the lease, and ignores newer tokens',
    shows: { under: ['pause', 'partition'], as: ['stale-token-accepted'] },
    part: () => ({ ...fencing(), admits: () => true }),
  },
} satisfies PlantedBugs<MakeFencing>;
