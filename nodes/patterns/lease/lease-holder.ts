/**
 * The client's side of a lease: renews it for as long as it is needed, and computes how long it may
 * be relied on.
 *
 * The client counts from when it *sent* the last renewal, and the leader from when it applied that,
 * which is later. The client relies on only a part of the lease's time, because the leader's clock
 * may run faster than its own. So it stops relying on the lease before the leader can give it to
 * another client.
 */
import type { Cancel, MonotonicTimeMs } from '../../../src/core/time.ts';

/**
 * The share of a lease's time that a client relies on: safe while no clock runs 1.3 times as fast
 * as another.
 */
const shareRelied = 0.75;
/** How many renewals are sent within a lease's duration, so that a few of them may be lost. */
const renewalsPerLease = 5;

export interface HolderClock {
  monotonicNow(): MonotonicTimeMs;
  after(delayMs: number, callback: () => void): Cancel;
}

/** What the leader grants. */
export interface GrantedLease {
  readonly token: number;
  readonly durationMs: number;
}

export interface LeaseHolder {
  /** Takes a lease that the client requested at `askedAt`, and keeps renewing it. */
  granted(key: string, lease: GrantedLease, askedAt: MonotonicTimeMs): void;
  /** Whether the client may rely on the lease now. */
  isHeld(key: string): boolean;
  /** Stops renewing, and returns how the lease ended. Undefined if none was granted. */
  giveUp(key: string): GivenUp | undefined;
  close(): void;
}

export interface GivenUp {
  readonly token: number;
  /** Whether the client could rely on the lease until now. */
  readonly isHeld: boolean;
  /** How long the client could rely on it, from when it sent the request. */
  readonly reliedMs: number;
}

interface Held extends GrantedLease {
  readonly askedAt: MonotonicTimeMs;
  reliedUntil: number;
  cancel: Cancel;
}

/** `renew` resolves to false when the lease is over, and rejects when the outcome is unknown. */
export function leaseHolder(
  clock: HolderClock,
  renew: (key: string, token: number) => Promise<boolean>,
): LeaseHolder {
  const held = new Map<string, Held>();

  /** Schedules the next renewal, sends this one, and extends or ends the reliance on its reply. */
  const keepAlive = async (key: string, lease: Held): Promise<void> => {
    lease.cancel = clock.after(
      lease.durationMs / renewalsPerLease,
      () => void keepAlive(key, lease),
    );
    const askedAt = clock.monotonicNow();
    const isHeld = await renew(key, lease.token).catch(() => undefined);
    const now = clock.monotonicNow();
    // A reply that arrives after the client stopped relying on the lease does not restore it.
    if (isHeld === undefined || now >= lease.reliedUntil) return;
    if (isHeld)
      lease.reliedUntil = Math.max(lease.reliedUntil, askedAt + lease.durationMs * shareRelied);
    else {
      lease.reliedUntil = now;
      lease.cancel();
    }
  };

  return {
    granted(key, lease, askedAt) {
      held.get(key)?.cancel();
      const heldLease: Held = {
        ...lease,
        askedAt,
        reliedUntil: askedAt + lease.durationMs * shareRelied,
        cancel: clock.after(
          lease.durationMs / renewalsPerLease,
          () => void keepAlive(key, heldLease),
        ),
      };
      held.set(key, heldLease);
    },
    isHeld: (key) => clock.monotonicNow() < (held.get(key)?.reliedUntil ?? -Infinity),
    giveUp(key) {
      const lease = held.get(key);
      if (lease === undefined) return undefined;
      lease.cancel();
      held.delete(key);
      const now = clock.monotonicNow();
      return {
        token: lease.token,
        isHeld: now < lease.reliedUntil,
        reliedMs: Math.min(now, lease.reliedUntil) - lease.askedAt,
      };
    },
    close() {
      for (const { cancel } of held.values()) cancel();
      held.clear();
    },
  };
}
