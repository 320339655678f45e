/**
 * Locks for clients: leases that the session keeps alive.
 *
 * Renewals use a separate connection, because a client has one request at a time on the other, and
 * a call that waits for its reply must not cost the client its leases.
 */
import type { LockCalls } from '../../workloads/lock.ts';
import type { ClientEnv } from '../kit/node-connection.ts';
import { openRequestSession, type RequestSession } from '../kit/session.ts';
import { leaseHolder, type GrantedLease } from '../patterns/lease/lease-holder.ts';
import { logIndex } from '../patterns/write-ahead-log/entry.ts';
import type { StoreCall } from './messages.ts';

export type LeaseSession = Required<LockCalls> & { close(): void };

export function leaseSession(
  env: ClientEnv,
  client: string,
  request: RequestSession<StoreCall>['request'],
): LeaseSession {
  const renewals = renewalsBy(env, client);
  const holder = leaseHolder(env, renewals.renew);
  return {
    async lock(key, signal) {
      const askedAt = env.monotonicNow();
      const granted = await request({ call: 'acquire-lease', key }, signal);
      if (granted === false) return false;
      const lease = granted as GrantedLease;
      holder.granted(key, lease, askedAt);
      return lease.token;
    },
    async unlock(key, signal) {
      const lease = holder.giveUp(key);
      if (lease === undefined) return;
      // The lease has expired already: report for how long the client could rely on it.
      if (!lease.isHeld) return lease.reliedMs;
      await request({ call: 'release-lease', key, token: logIndex(lease.token) }, signal);
    },
    'write-with-token': async (key, token, signal) =>
      (await request({ call: 'write-with-token', key, token: logIndex(token) }, signal)) === true,
    close() {
      holder.close();
      renewals.close();
    },
  };
}

/** Shared, because the default reason of an abort captures a stack for every session. */
const closed = new Error('the session is closed');

/** Opens the connection when the first renewal is due, and another when it is lost. */
function renewalsBy(env: ClientEnv, client: string) {
  let session: Promise<RequestSession<StoreCall>> | undefined;
  const isOver = new AbortController();
  /** Returns the open session for renewals, or opens a new one. */
  const open = async (): Promise<RequestSession<StoreCall>> => {
    const last = session;
    const opened = await last?.catch(() => undefined);
    isOver.signal.throwIfAborted();
    if (opened?.isOpen() === true) return opened;
    // Several renewals may have awaited `last`. Only the first of them opens a new session.
    if (session === undefined || session === last)
      session = openRequestSession<StoreCall>(env, `${client}/leases`);
    return session;
  };
  return {
    renew: async (key: string, token: number): Promise<boolean> => {
      const { request } = await open();
      const call = { call: 'renew-lease', key, token: logIndex(token) } as const;
      return (await request(call, isOver.signal)) !== false;
    },
    close() {
      isOver.abort(closed);
      session?.then((opened) => opened.close()).catch(() => {});
    },
  };
}
