/** The messages between the store's nodes, and the calls of its clients. */
import type { Value } from '../../src/core/seams/system.ts';
import { isValue, keyLengthMax } from '../kit/values.ts';
import type { VersionVector } from '../patterns/version-vector/version-vector.ts';
import type { FrameFields } from '../kit/request-server.ts';

/** Asks a replica for its state, or to merge a state into it. */
export type ReplicaRequest =
  | { readonly kind: 'ask'; readonly name: string }
  | { readonly kind: 'merge'; readonly name: string; readonly state: unknown };

export interface ReplicaReply {
  readonly kind: 'answer';
  /** The Lamport time of the request, which identifies it on the node that sent it. */
  readonly to: number;
  /** The replica's state; absent in the reply to a merge, which is on disk by then. */
  readonly state?: unknown;
}

/**
 * The digests that replicas compare, and the states that one of them lacks; see `anti-entropy.ts`.
 */
export type AntiEntropyMessage =
  | { readonly kind: 'digests'; readonly digests: readonly (readonly [string, number])[] }
  | { readonly kind: 'state'; readonly name: string; readonly state: unknown };

/** Each message has its sender's Lamport time. */
export type PeerMessage = (ReplicaRequest | ReplicaReply | AntiEntropyMessage) & {
  readonly time: number;
};

export type StoreCall =
  /** Returns the result that the key's `Versions` derive from its state. */
  | { readonly call: 'get' | 'read-set' | 'read-siblings'; readonly key: string }
  /** Returns the time of the write. */
  | { readonly call: 'put' | 'add-to-set'; readonly key: string; readonly value: Value }
  | SiblingWrite;

/** Replaces the versions that the client had seen; the value null only deletes them. */
export interface SiblingWrite {
  readonly call: 'write-sibling';
  readonly key: string;
  readonly value: number | null;
  readonly seen: VersionVector;
}

/** Undefined for anything that is not a call of the store. */
export function readCall({ call, key, value, seen }: FrameFields): StoreCall | undefined {
  if (typeof key !== 'string' || key.length > keyLengthMax) return undefined;
  if (call === 'get' || call === 'read-set' || call === 'read-siblings') return { call, key };
  if (call === 'write-sibling')
    return (value === null || typeof value === 'number') && isVector(seen)
      ? { call, key, value, seen }
      : undefined;
  const isWrite = call === 'put' || call === 'add-to-set';
  return isWrite && isValue(value) ? { call, key, value } : undefined;
}

const isVector = (value: unknown): value is VersionVector =>
  typeof value === 'object' && value !== null && Object.values(value).every(Number.isSafeInteger);
