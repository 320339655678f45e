/** The messages between the store's nodes, and the calls of its clients. */
import type { FrameFields } from '../kit/request-server.ts';
import { keyLengthMax } from '../kit/values.ts';
import type { ToCoordinator, ToParticipant } from '../patterns/two-phase-commit/transaction.ts';
import type { KeySpan } from '../patterns/key-range-partitions/scan-pieces.ts';
import type { TimedVersion } from '../patterns/versioned-value/versioned-value.ts';
import { isStep, type TransactionStep, type Stored } from './steps.ts';

/** The value of a key, and the time of its last write; 0 for a key that was never written. */
export interface TimedValue {
  readonly value: Stored;
  readonly time: number;
}

/** Asks the owner of these keys for their values at a time, or for the newest ones. */
export interface ReadRequest {
  readonly kind: 'read';
  /** Identifies the request among those of the sender. */
  readonly question: string;
  readonly keys: readonly string[];
  readonly at?: number | undefined;
}

export interface ReadReply {
  readonly kind: 'read-answer';
  /** The id of the request. */
  readonly question: string;
  /** One per key, or the reason why there are none. */
  readonly seen: readonly TimedValue[] | 'discarded' | 'not mine';
}

export type KeyValueRow = readonly [key: string, value: Stored];

/** Asks an owner for its keys in a range at a time; without a time, only for its current time. */
export interface ScanRequest {
  readonly kind: 'scan';
  /** Identifies the request among those of all nodes. */
  readonly question: string;
  readonly keys: KeySpan;
  /** The ranges of the partition map that the receiver is expected to own. */
  readonly pieces: readonly KeySpan[];
  readonly at?: number;
}

export interface ScanReply {
  readonly kind: 'scanned';
  /** The id of the request. */
  readonly question: string;
  readonly answer: Scanned | Refusal;
}

export interface Scanned {
  readonly time: number;
  readonly rows: readonly KeyValueRow[];
}

/** Why a scan has no result, as an error code of the client's session. */
export type Refusal = 'partition-moving' | 'snapshot-discarded' | 'too-many-rows';

export type KeyVersion = readonly [key: string, version: TimedVersion<Stored>];

/** A part of a partition on its way to another node. */
export interface Arriving {
  /** The start of the partition, which identifies it. */
  readonly start: string;
  /** The state of the partition that instructs its owner to send it. */
  readonly change: number;
  /** When the owner started to send; a later attempt replaces an earlier one. */
  readonly begun: number;
  /** Counted from 1. */
  readonly part: number;
  readonly versions: readonly KeyVersion[];
}

/** Asks whether the receiver would accept the partition, or sends a part of it. */
export interface HandOver {
  readonly kind: 'hand-over';
  /** Identifies the request. */
  readonly question: number;
  /** Part 0 has no versions: it only asks. */
  readonly part: Arriving;
}

/** The receiver has the part on its disk, or refuses the partition. */
export interface HandedOver {
  readonly kind: 'handed-over';
  /** The id of the request. */
  readonly question: number;
  readonly isTaken: boolean;
}

export type TransactionMessage =
  | ToParticipant<readonly TransactionStep[]>
  | ToCoordinator<readonly TimedValue[]>
  | ReadRequest
  | ReadReply;

export type PeerMessage = TransactionMessage | ScanRequest | ScanReply | HandOver | HandedOver;

export type StoreCall =
  /** Returns the time of the transaction, and the state before each step. */
  | { readonly call: 'transact'; readonly steps: readonly TransactionStep[] }
  /** Returns the time, and the keys' state at that time; the current state if `at` is null. */
  | {
      readonly call: 'read-snapshot';
      readonly keys: readonly string[];
      readonly at: number | null;
    }
  /** Returns all keys from `from` up to but excluding `to`, and their values, in order. */
  | { readonly call: 'scan'; readonly from: string; readonly to: string }
  /** The node hands over its partitions. */
  | { readonly call: 'leave-cluster' };

export interface TransactionResult {
  readonly time: number;
  /** One per step or key. */
  readonly seen: readonly TimedValue[];
}

/** Maximum steps or keys of a transaction or snapshot. */
const stepsMax = 100;

/** Undefined for anything that is not a call of the store. */
export function readCall({ call, steps, keys, at, from, to }: FrameFields): StoreCall | undefined {
  if (call === 'leave-cluster') return { call };
  if (call === 'scan' && isKey(from) && isKey(to)) return { call, from, to };
  if (call === 'transact' && isListOf(steps, isStep)) return { call, steps };
  const isTime = at === null || Number.isSafeInteger(at);
  return call === 'read-snapshot' && isTime && isListOf(keys, isKey)
    ? { call, keys, at: at as number | null }
    : undefined;
}

const isKey = (key: unknown): key is string =>
  typeof key === 'string' && key.length <= keyLengthMax;

const isListOf = <Item>(
  list: unknown,
  isItem: (item: unknown) => item is Item,
): list is readonly Item[] =>
  Array.isArray(list) && list.length > 0 && list.length <= stepsMax && list.every(isItem);
