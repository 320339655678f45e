/** The store's calls for leases, and for writes that require the newest lease. */
import type { FrameFields } from '../kit/request-server.ts';
import type { ClientReply, ClientRequest } from '../kit/requests.ts';
import type { Fencing } from '../patterns/lease/fencing.ts';
import type { GrantedLease } from '../patterns/lease/lease-holder.ts';
import type { Revocation } from '../patterns/lease/lease-table.ts';
import type { Leases } from '../patterns/lease/lease.ts';
import { logIndex, type LogIndex } from '../patterns/write-ahead-log/entry.ts';

export type LeaseCall =
  /** Returns a `GrantedLease`, or false if another client holds the lease or there are too many. */
  | { readonly call: 'acquire-lease'; readonly key: string }
  /** Returns whether the lease was still held. */
  | {
      readonly call: 'renew-lease' | 'release-lease';
      readonly key: string;
      readonly token: LogIndex;
    }
  /** Returns false if the store has seen a newer token. */
  | { readonly call: 'write-with-token'; readonly key: string; readonly token: LogIndex }
  /** Sent by the leader itself. */
  | ({ readonly call: 'revoke-lease' } & Revocation);

/** Must be the same on all nodes, because each of them decides on every lease. */
export interface LeaseLimits {
  readonly durationMs: number;
  readonly leasesMax: number;
}

export type PerformLeaseCall = (at: LogIndex, call: LeaseCall) => ClientReply;

export function performLeaseCalls(
  leases: Leases,
  fencing: Fencing,
  { durationMs, leasesMax }: LeaseLimits,
): PerformLeaseCall {
  const perform = (at: LogIndex, call: LeaseCall): GrantedLease | boolean => {
    switch (call.call) {
      case 'acquire-lease': {
        const lease = leases.held.size < leasesMax ? leases.grant(call.key, at) : undefined;
        return lease === undefined ? false : { token: lease.token, durationMs };
      }
      case 'renew-lease':
        return leases.renew(call.key, call.token, at);
      case 'release-lease':
        return leases.release(call.key, call.token);
      case 'revoke-lease':
        return leases.revoke(call);
      case 'write-with-token':
        return fencing.admits(call.key, call.token);
    }
  };
  return (at, call) => ({ ok: true, value: perform(at, call) });
}

/**
 * The leader's request to revoke a lease. Its number is the log index of the renewal, so that every
 * leader sends the same request.
 */
export const revocationRequestOf = (revocation: Revocation): ClientRequest<LeaseCall> => ({
  client: `revocations of ${revocation.key}`,
  number: revocation.renewedAt,
  call: 'revoke-lease',
  ...revocation,
});

/** Undefined for anything that is not a client's call. Clients cannot revoke leases. */
export function readLeaseCall(key: string, { call, token }: FrameFields): LeaseCall | undefined {
  if (call === 'acquire-lease') return { call, key };
  if (!Number.isSafeInteger(token)) return undefined;
  if (call !== 'renew-lease' && call !== 'release-lease' && call !== 'write-with-token')
    return undefined;
  return { call, key, token: logIndex(token as number) };
}
