/**
 * Keeps the lease that a data node must hold to move partitions. The lease is granted by the core,
 * the three nodes that run consensus and store the map of partitions.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import { leaseHolder, type GrantedLease } from '../patterns/lease/lease-holder.ts';
import { logIndex } from '../patterns/write-ahead-log/entry.ts';
import type { Env } from '../sdk/env.ts';
import type { CoreClient } from './core-client.ts';

export interface CoreLease {
  /** The name of the lease that is held, or was held last. */
  readonly name: string;
  /** The fencing token of the lease; 0 until the core has granted it. */
  readonly token: number;
  readonly isHeld: boolean;
}

/** How often a node without a lease requests one. */
const askEveryMs = 250;

/**
 * Gets a lease, renews it, and gets another if it was lost. Each has a new name, so that the node
 * does not have to wait until the core has revoked the previous one.
 */
export function keepCoreLease(env: Env, core: CoreClient, owner: string): CoreLease {
  const holder = leaseHolder(
    env,
    async (key, token) =>
      (await core.request({ call: 'renew-lease', key, token: logIndex(token) })) !== false,
  );
  let attemptCount = 0;
  let name = owner;
  let token = 0;
  const acquire = async (): Promise<void> => {
    holder.giveUp(name);
    name = `${owner}.${++attemptCount}`;
    token = 0;
    const askedAt = env.monotonicNow();
    const granted = await core.request({ call: 'acquire-lease', key: name });
    // The core refuses if it has too many leases. `ensureLease` then tries again.
    if (granted === false) return;
    const lease = granted as GrantedLease;
    ({ token } = lease);
    holder.granted(name, lease, askedAt);
  };
  const ensureLease = async (): Promise<void> => {
    if (!holder.isHeld(name)) await acquire().catch(ignoreSessionError);
    env.after(askEveryMs, () => void ensureLease());
  };
  void ensureLease();
  return {
    get name() {
      return name;
    },
    get token() {
      return token;
    },
    get isHeld() {
      return holder.isHeld(name);
    },
  };
}

/** Ignores that the core could not be reached, or that the outcome of a request is unknown. */
export function ignoreSessionError(thrown: unknown): undefined {
  if (!(thrown instanceof SessionError)) throw thrown;
}
