/**
 * Events that a system declares a run should reach, such as a snapshot, and the marks that record
 * them. A run that never reaches a snapshot says nothing about the code that takes one. With
 * fields, the same declarations supply the events of the system's patterns.
 */
import type { EventRule } from './event-rules.ts';

/** How dsp sees that an event has happened at a node. */
export type SystemEvent =
  /** The node logs a line that matches the pattern, or contains the string. */
  | { readonly log: RegExp | string; readonly fields?: EventFields; readonly logged?: LoggedWhen }
  /** A new file in its data folder matches the glob, such as `snap/*.snap`. */
  | { readonly file: string };

/** The node logs a JSON object with these members. A name with dots reaches into nested objects. */
export interface JsonLogEvent {
  readonly json: Readonly<Record<string, RegExp | string | number | boolean>>;
  readonly fields?: EventFields;
  readonly logged?: LoggedWhen;
}

/**
 * When a node prints a line: after its values are on disk, or as it sends them to a client or a
 * peer. Either way no crash may take them back [a crash within a second may].
 */
export type LoggedWhen = 'after-sync' | 'at-reply';

/**
 * The fields of a pattern's event that no named group or JSON member of the same name supplies: a
 * constant, another group or member, or a function of all groups and members.
 */
export type EventFields = Readonly<
  Record<
    string,
    | string
    | number
    | { readonly from: string; readonly radix?: number }
    | ((found: Readonly<Record<string, string>>) => string | number | bigint)
  >
>;

export type EventMatcher = SystemEvent | JsonLogEvent;

/** Which patterns a system or a role follows, and where dsp finds their events. */
export interface EventSources {
  /** The patterns whose invariants judge its nodes: `['generation-clock']` [those of `logs`]. */
  readonly patterns?: readonly string[];
  /** A shipped mapping for its log: `'etcd-raft'`, `'hashicorp-raft'` or `'zookeeper'` [none]. */
  readonly logs?: string;
  /**
   * Events by name, each with one matcher or several. An event of a pattern gets its fields from
   * named groups: `{ 'leader-elected': { log: /leads term (?<generation>\d+)/ } }`. Any other name
   * is something that a run should reach, and the verdict names those that never happened. A sweep
   * waits for `snapshot-taken` and `snapshot-installed`.
   */
  readonly events?: Readonly<Record<string, EventMatcher | readonly EventMatcher[]>>;
  /**
   * Claims about these events, by name: `{ ballots: { neverDecreases: 'ballot', in: 'promised', by:
   * 'node' } }`. A system's rules compare all its nodes, and a role's only that role's.
   */
  readonly rules?: Readonly<Record<string, EventRule>>;
  /**
   * What events call a node, if not by a host name: a function of the node, or a pattern with the
   * group `id` for a line in which a node logs its own id. `index` counts a role's nodes from 0.
   */
  readonly memberId?:
    | RegExp
    | ((node: { readonly id: string; readonly index: number }) => string | number);
  /** Roles with the same group are one cluster, whose events are compared [the role's name]. */
  readonly eventGroup?: string;
}

/** The names of the events that steps of a sweep wait for. */
export const snapshotTaken = 'snapshot-taken';
export const snapshotInstalled = 'snapshot-installed';

/** The mark at the start of the load. Its value is `{ observed, unobserved }`, lists of names. */
export const eventsDeclared = 'events-declared';
/** The mark of an event. Its value is `{ event, node }`. */
export const eventReached = 'event-reached';

/** The mark at the end of a run that could not record some events. Its value is `EventProblem`. */
export const eventsMissed = 'events-missed';

export interface EventProblem {
  readonly summary: string;
  /** The user has to fix it, and the run cannot pass. Otherwise it is a blind spot. */
  readonly mustBeFixed: boolean;
}
