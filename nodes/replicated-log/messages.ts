/** The calls of the store, and the messages between its nodes. */
import type { Value } from '../../src/core/seams/system.ts';
import type { ForwardingMessage } from '../kit/forwarding.ts';
import type { ClientRequest } from '../kit/requests.ts';
import type { LogMessage } from '../patterns/leader-and-followers/messages.ts';
import type { LeaseCall } from './lease-calls.ts';

export interface Get {
  readonly call: 'get';
  readonly key: string;
  /** Any node that has applied this entry may serve the read. Without it, the leader does. */
  readonly seen?: number;
}

/** Reads all keys with this prefix. Returns `AllValues`, from which a watch can continue. */
export interface GetAll {
  readonly call: 'get-all';
  readonly key: string;
}

export interface AllValues {
  /** The newest change that the values include. */
  readonly revision: number;
  readonly values: readonly (readonly [key: string, Value])[];
}

/** Asks the leader for its newest committed entry. Sent only by followers. */
export interface NewestEntry {
  readonly call: 'newest-entry';
}

export type Read = Get | GetAll | NewestEntry;

/** A call that changes the store. */
export type Change =
  /** Returns its revision: the log index of the entry. */
  | { readonly call: 'put'; readonly key: string; readonly value: Value }
  | {
      readonly call: 'compare-and-set';
      readonly key: string;
      readonly from: Value;
      readonly to: Value;
    }
  | { readonly call: 'add'; readonly key: string; readonly amount: number }
  | LeaseCall;

export type StoreCall = Read | Change;

/** The content of a log entry. */
export type Command = ClientRequest<Change> | { readonly call: 'no-op' };

/** A node's heartbeat to all others. */
export interface Alive {
  readonly kind: 'alive';
}

/** Asks a node which others it suspects. It is never forwarded. */
export interface SuspectedNodes {
  readonly call: 'suspected-nodes';
}

export type PeerMessage = LogMessage<Command> | ForwardingMessage<StoreCall> | Alive;
