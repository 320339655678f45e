/**
 * What a sweep records about the effects of actions (ADR 36). An effect is something that carries
 * an action's id: a row, an update that adds the id to a sum, a call of another service, a message
 * in a queue, or a mail. A census lists the effects that have changed since the previous one, as
 * the mark `sweep-effects`.
 */
import type { CallReceipt, UnusedIntent } from './intent.ts';

export const effectsChecker = 'effects';

/** Whether the plan has the checker, and so needs censuses. */
export const followsEffects = (plan: {
  readonly checks?: readonly { readonly checker: string }[] | undefined;
}): boolean => plan.checks?.some(({ checker }) => checker === effectsChecker) === true;

/** Where effects are found. */
export interface Location {
  readonly kind: 'row' | 'update' | 'call' | 'message' | 'mail';
  /** The role that has the table or the queue, or that receives the call. */
  readonly server: string;
  /** The table, the column, the route or the key. Empty for mail. */
  readonly label: string;
}

/** What the traffic has shown about a location. Each of these makes its evidence weaker. */
export interface LocationTraits {
  /** Its entries refer to an action's row by a number and a name, without a foreign key. */
  readonly isGuess?: true;
  /** The service polls it for work, so an entry may be there twice. */
  readonly isQueue?: true;
  /** An entry may be absent by design: the service deletes some, or may do without them. */
  readonly isOptional?: true;
  /** The service updates its rows, so one action's id may replace another's. */
  readonly isUpdated?: true;
  /** The service has deleted from it at some time, so a row that disappears is not lost. */
  readonly hasDeletes?: true;
  /** Some of its requests were too long to read, or were not recorded. */
  readonly isPartial?: true;
  /** The columns to which the service writes the current time. */
  readonly stamps?: readonly string[];
}

/** What one action has in one location. */
export interface RecordedEffect {
  /** The rows, or the requests that the receiver accepted. */
  readonly count: number;
  /** Requests without a response, which may have taken effect. */
  readonly unconfirmed?: number;
  /** Requests that the receiver rejected. */
  readonly failed?: number;
  /** Two of the entries differ only in generated values, such as serial numbers and times. */
  readonly hasCopies?: true;
  /** Those were sent by different nodes. */
  readonly hasTwoSenders?: true;
  /** Those were calls, and each response named a new object or had the status 201. */
  readonly hasTwoResults?: true;
  /** Those were calls, and the responses do not show what the receiver did with the second. */
  readonly hasUnclearResults?: true;
  /** For calls without an idempotency key, what their responses show. */
  readonly receipt?: CallReceipt;
  /** The row's columns that have few values: `{ status: "'paid'", sent_at: 'NULL' }`. */
  readonly state?: Readonly<Record<string, string>>;
  /** The columns of `state` that have a value with which rows start, or which they pass through. */
  readonly passing?: readonly string[];
  /** The columns of `state` by which a poll may find the row. */
  readonly sought?: readonly string[];
}

export interface LocationCensus extends Location, LocationTraits {
  /** The actions whose effect here has changed, grouped by the new one. */
  readonly changes: readonly (RecordedEffect & { readonly ids: readonly number[] })[];
}

/** The servers that a node read for a client's request. */
export interface ServersRead {
  readonly id: number;
  readonly servers: readonly string[];
  /** Whether the request named the action's id, or the key of a row that has it. */
  readonly namesOwnRow?: true;
  /** Present if it read a cache whose entries expire by themselves. */
  readonly cacheExpiry?: { readonly role: string; readonly seconds: number };
}

/** A write that was based on a read under a lease, and replaced the write of another holder. */
export interface Overwrite {
  /** The Redis key. */
  readonly lease: string;
  /** `wallets.balance`. */
  readonly column: string;
  /** The overwritten write, and the one that replaced it. `numbers` are among their values. */
  readonly writes: readonly { readonly node: string; readonly numbers: readonly number[] }[];
  readonly atNs: number;
}

export interface Census {
  readonly locations: readonly LocationCensus[];
  /** How long an incomplete action is awaited. */
  readonly boundSeconds: number;
  /** Where a job for an incomplete action may still wait, such as a key of Redis. */
  readonly waiting?: readonly { readonly id: number; readonly where: string }[];
  /** The incomplete actions whose requests equal those of an earlier and a later complete one. */
  readonly withTwins?: readonly number[];
  readonly reads?: readonly ServersRead[];
  readonly overwrites?: readonly Overwrite[];
  readonly unusedIntents?: readonly UnusedIntent[];
  /** What dsp could not see, each as a clause with its reason. */
  readonly blindSpots?: readonly string[];
  /** Why a database could not be read. Its locations are then not current. */
  readonly problem?: string;
}

export const locationId = ({ kind, server, label }: Location): string =>
  `${kind} ${server} ${label}`;
