/**
 * Lease: a client holds a name for a limited time, and renews it for as long as it needs it. When
 * the client is gone, the lease runs out and others can get the name.
 *
 * Grants, renewals, releases and revocations are entries of the log, so all nodes agree on the
 * holders. Time is not replicated. Only the leader measures it, with its monotonic clock, and
 * proposes to revoke a lease that was not renewed in time. A new leader cannot know how much time
 * is left, so it gives every lease its full time again.
 *
 * A revocation names the renewal after which the time ran out. Without that, a deposed leader ends
 * leases that are alive:
 *   leader A is paused, and B is elected; the client renews its lease with B;
 *   A resumes, finds the lease expired, and its revocation reaches B.
 *
 * The client must stop relying on the lease earlier than the leader revokes it, because their
 * clocks may run at different rates: see `lease-holder.ts`. And no clock stops a client that is
 * paused between checking its clock and writing: see `fencing.ts`.
 */
import type { Cancel } from '../../../src/core/time.ts';
import type { Env } from '../../sdk/env.ts';
import { leaseTable, type Lease, type LeaseTable, type Revocation } from './lease-table.ts';

export interface Leases extends LeaseTable {
  /** Whether this node leads: only the leader measures time. Called at every change. */
  leads(isLeader: boolean): void;
}

export interface LeaseOptions {
  /** How long a lease lasts after its last renewal. */
  readonly durationMs: number;
  /** Proposes to revoke the lease. If that is lost, it is proposed again later. */
  readonly revoke: (revocation: Revocation) => void;
}

export type LeaseEnv = Pick<Env, 'monotonicNow' | 'wallNow' | 'after' | 'trace'>;

export type MakeLeases = typeof leases;

export const leases = (env: LeaseEnv, options: LeaseOptions): Leases =>
  timedLeases(env, options, {
    table: leaseTable(),
    now: () => env.monotonicNow(),
    countsFrom: () => env.monotonicNow(),
  });

/** What leases are built on: the table of holders, and the clock that ends them. */
export interface LeaseBasis {
  readonly table: LeaseTable;
  /** Milliseconds since an arbitrary moment. */
  readonly now: () => number;
  /** When a new leader starts counting the time of a lease that it did not renew itself. */
  readonly countsFrom: () => number;
}

/** How often the leader checks for expired leases. */
const checkEveryMs = 50;

/** Leases whose time the leader measures with the given clock. */
export function timedLeases(
  env: LeaseEnv,
  { durationMs, revoke }: LeaseOptions,
  { table, now, countsFrom }: LeaseBasis,
): Leases {
  /** On the leader: when each lease ends. Empty on followers. */
  const endsAt = new Map<string, number>();
  /** Cancels the next check. It is set exactly while this node leads. */
  let cancelCheck: Cancel | undefined;

  const restartCountdown = (key: string): void => void endsAt.set(key, now() + durationMs);
  const renewed = (key: string, { token, renewedAt }: Lease): void => {
    env.trace('lease-renewed', { lease: key, token, renewal: renewedAt, durationMs });
    if (cancelCheck !== undefined) restartCountdown(key);
  };
  const check = (): void => {
    for (const [key, endMs] of endsAt) {
      const lease = table.held.get(key);
      if (lease === undefined) endsAt.delete(key);
      else if (now() >= endMs) {
        // If this revocation is lost, it is proposed again after another duration.
        restartCountdown(key);
        env.trace('lease-expired', { lease: key, token: lease.token });
        revoke({ key, ...lease });
      }
    }
    cancelCheck = env.after(checkEveryMs, check);
  };

  return {
    ...table,
    grant(key, at) {
      const lease = table.grant(key, at);
      if (lease !== undefined) renewed(key, lease);
      return lease;
    },
    renew(key, token, at) {
      const isHeld = table.renew(key, token, at);
      if (isHeld) renewed(key, { token, renewedAt: at });
      return isHeld;
    },
    revoke(revocation) {
      const isRevoked = table.revoke(revocation);
      const { key, token } = revocation;
      if (isRevoked) env.trace('lease-revoked', { lease: key, token });
      return isRevoked;
    },
    leads(isLeader) {
      cancelCheck?.();
      cancelCheck = undefined;
      endsAt.clear();
      if (!isLeader) return;
      for (const key of table.held.keys()) endsAt.set(key, countsFrom() + durationMs);
      cancelCheck = env.after(checkEveryMs, check);
    },
  };
}
