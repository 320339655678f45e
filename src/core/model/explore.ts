/**
 * The data model of `dsp explore`, and the marks that it leaves in the history.
 *
 * A *subject* is one request, or a pair of requests, under test. Each of its requests is an
 * *actor*. A *trial* executes the subject with one *disturbance*: a forced interleaving, an
 * injected failure, or an intervention in the background work that a request causes. What the trial
 * leaves behind is an *observation*, which is compared with the *references*: the observations of
 * undisturbed executions.
 */
import type { Exchange } from './exchange.ts';
import type { EffectIntents, UnusedIntent } from './intent.ts';
import { hasSubjectSuffix } from './subject-name.ts';

/**
 * How many trials each subject gets: only its `first`, one of each class of equivalent trials
 * (`reduced`), or `all`.
 */
export const exploreDepths = ['first', 'reduced', 'all'] as const;
export type ExploreDepth = (typeof exploreDepths)[number];

export interface ExploreSettings {
  /** `reduced` if absent. */
  readonly depth?: ExploreDepth;
  /** How often an interleaving may interrupt one request in favour of the other. */
  readonly preemptions: number;
  /** Ids of subjects. An action's name stands for all its requests. */
  readonly only?: readonly string[];
  /** `index` counts from 1. */
  readonly shard?: { readonly index: number; readonly count: number };
  readonly timeLimitSeconds?: number;
}

/** One request of an action. */
export interface RequestName {
  /** `buy`, or `checkout.3` for the third of several. */
  readonly id: string;
  readonly action: string;
  /** `POST /orders`. */
  readonly line: string;
  readonly node: string;
  /** It is a GET, a GraphQL query, or part of a `readOnly` action. */
  readonly isRead?: boolean;
  /** Its action is declared `idempotent`, so clients send it again after an error. */
  readonly isIdempotent?: true;
}

/** The failures of one request (`buy`), or the races of two (`buy+restock`, `buy+duplicate`). */
export interface Subject {
  readonly id: string;
  readonly requests: readonly RequestName[];
}

/** Names the race of two requests on a row that an earlier one has created. */
export const afterFirst = 'after-first';

/** They name the races that follow repetitions of their request, as in `buy+key-quota`. */
const quotaSuffixes = ['at-quota', 'key-quota', 'user-quota', afterFirst] as const;
export type QuotaSuffix = (typeof quotaSuffixes)[number];

export const isQuotaSubject = (id: string): boolean =>
  quotaSuffixes.some((suffix) => hasSubjectSuffix(id, suffix));

/** An index into a subject's requests. */
export type Actor = number;

/** A database statement or an HTTP call that the service sent, with its reply. */
export interface Statement extends Exchange {
  /**
   * Derived from its actor, its text without values and its occurrence, so stable across trials.
   */
  readonly id: string;
  /** Absent for a statement of a background worker. */
  readonly actor?: Actor;
  readonly isInTransaction: boolean;
  /** The errors that its receiver could realistically return: `40P01`, `1213`, `500 after`. */
  readonly possibleErrors: readonly string[];
  /** It was sent after the response. */
  readonly isLate?: true;
  /**
   * No failure is injected here: it is a poll that found work, or a call to a role without faults.
   */
  readonly isSpared?: true;
  /** The idle service sends it too, and this time it has found work. */
  readonly isPoll?: true;
  /** An HTTP call from a node that the service has called, back to the service: a webhook. */
  readonly isCallback?: true;
  /** What dsp did at this statement, other than failing it. */
  readonly handling?: 'killed-before' | 'killed-after' | 'stalled' | 'withheld' | 'delivered';
  /** It writes a table after a read that looked like a poll, and may have been the request's. */
  readonly followsHiddenRead?: true;
  /** It waited for a lock of the other request. */
  readonly wasBlocked?: true;
  /** dsp paused it inside the database, while the other request ran. */
  readonly wasPaused?: true;
  /** The failure that dsp injected into it, if any. */
  readonly failure?: Failure['kind'];
  /** For an HTTP call: a digest of its method, target, body and idempotency key. */
  readonly digest?: string;
  readonly hasIdempotencyKey?: true;
}

/**
 * `first` runs until it is about to send `switches[0]`, the other until `switches[1]`, and so on.
 */
export interface Race {
  readonly kind: 'race';
  readonly first: Actor;
  readonly switches: readonly string[];
  /** The only switch comes inside its statement: the database pauses that at its first write. */
  readonly isInside?: true;
  /** At the switch, the leases that `first` has taken in Redis expire. */
  readonly expiresLeases?: true;
  /**
   * `first` responds, and its background work stalls after the only switch while the other request
   * runs. Without a switch, that work starts only when both have responded.
   */
  readonly stallsJob?: true;
}

export interface Failure {
  /** A `cut` resets the connection before the statement arrives. */
  readonly kind: 'cut' | 'lost-reply' | 'error';
  /** The id of the statement that fails. */
  readonly statement: string;
  /** One of its `possibleErrors`. */
  readonly error?: string;
  /** After a lost reply, the connection is closed in order instead of being reset. */
  readonly isOrderly?: true;
}

/**
 * Something that happens to a process or a callback.
 *
 *     kill        its sender is killed after the statement has run, and restarted
 *     stall       the statement's reply is held, while other workers and timers run
 *     duplicate   the callback is delivered again, after all others
 *     reorder     the callback is delivered only after the later ones
 */
export interface Intervention {
  readonly kind: 'kill' | 'stall' | 'duplicate' | 'reorder';
  /** The id of the statement. */
  readonly statement: string;
  /** The kill comes before the statement arrives. */
  readonly isBefore?: true;
  /** During the stall, the callback that is being handled is delivered again. */
  readonly redelivers?: true;
}

export type Disturbance = Race | Failure | Intervention;

export const isInjectedFailure = (disturbance: Disturbance): disturbance is Failure =>
  ['cut', 'lost-reply', 'error'].includes(disturbance.kind);

/** A response, classified as the action's own code sees it. */
export interface Reply {
  /** `failed` is a 5xx, a response that reports errors, or a broken connection. */
  readonly outcome: 'accepted' | 'refused' | 'failed' | 'timeout';
  /** `201`, `409`, `200 with errors`, `200 InsufficientStock`, `no reply`. */
  readonly status: string;
  /** The message of an assertion of the action that this response has failed. */
  readonly assertion?: string;
  /** Identifies a JSON body, apart from its times and the order of its lists. */
  readonly digest?: string;
}

/** JSON values. Numbers that a double cannot hold are strings. */
export type Row = Readonly<Record<string, unknown>>;

/** A changed row. An insert has no `before`, and a delete has no `after`. */
export interface RowChange {
  /** Qualified only where that is needed to tell tables apart. */
  readonly table: string;
  readonly before?: Row;
  readonly after?: Row;
  /** In the digest of a large change, the number of rows that this one stands for. */
  readonly count?: number;
}

/** How many of a table's new rows equal an earlier one: as a whole, and in each column. */
export interface RowRepeats {
  readonly rows: number;
  readonly values: Readonly<Record<string, number>>;
}

/** What was learned from all rows of a large change, and what its samples may not show. */
export interface DigestMasks {
  /** The paths, such as `orders.token`, whose values vary in more than their times. */
  readonly varying: readonly string[];
  /** The paths whose values vary at all. */
  readonly changing: readonly string[];
  /** The tables in which the requests take any suitable row. */
  readonly pooled: readonly string[];
}

export interface TableShape {
  /** Empty without a primary key. */
  readonly key: readonly string[];
  /** The columns that hold dates or times. */
  readonly times: readonly string[];
  /** The columns that a sequence or a random default fills. */
  readonly generated: readonly string[];
  /** The table that each column of a foreign key points to. */
  readonly references: Readonly<Record<string, string>>;
}

/** The outcome of one execution of a subject's requests. */
export interface Observation {
  /** By actor; null for one that was not sent. */
  readonly replies: readonly (Reply | null)[];
  readonly rows: readonly RowChange[];
  /** By table, if `rows` has only a digest of its new rows. */
  readonly repeats?: Readonly<Record<string, RowRepeats>>;
  /** The result of each reading action afterwards. */
  readonly reads: Readonly<Record<string, unknown>>;
  /** The workload's checks (`once` and invariants) that failed afterwards, with their problems. */
  readonly broken: Readonly<Record<string, string>>;
  /** In the order in which their receivers got them. */
  readonly statements: readonly Statement[];
  /** A statement of a transaction that stayed open. */
  readonly openTransaction?: string;
  /** A node that exited, with its error. */
  readonly crash?: string;
  /** The workload's `settled` never returned true. */
  readonly isUnsettled?: true;
  /**
   * The background work has ended, or nothing outside the SQL databases could resume it: no key in
   * Redis, no undelivered callback and no retry in a process.
   */
  readonly isFinished?: true;
  /** A kill has left rows in a polled table, in a state in which no poll can find them. */
  readonly isAbandoned?: true;
  /** Present if all cache entries that the disturbance may have left stale expire by themselves. */
  readonly cacheExpiry?: { readonly role: string; readonly seconds: number };
}

/** The parts that tables play in a subject's undisturbed executions. Names are bare. */
export interface TableRoles {
  /** Written by any statement. */
  readonly written: readonly string[];
  /** Written by the requests before their responses, and unknown to their background work. */
  readonly own: readonly string[];
  /** Read by the polls that find the work. */
  readonly polled: readonly string[];
  /** The polled tables in which the work updates or deletes rows. */
  readonly queues: readonly string[];
  /** Used only by timers that find nothing, and that may exist to repair damage. */
  readonly watched: readonly string[];
}

/** Undisturbed executions. Each inner list has one or more repetitions of the same one. */
export interface References {
  /** Executions without any request, taken before and after the other references. */
  readonly nothing: readonly Observation[];
  /** By actor. */
  readonly alone: readonly (readonly Observation[])[];
  /** For a pair, by the actor that goes first. For one request, it is sent twice in a row. */
  readonly serial: readonly (readonly Observation[])[];
  /** For a pair, the replies to sending both again after each order. Empty until needed. */
  readonly later: readonly Observation['replies'][];
  readonly tables: Readonly<Record<string, TableShape>>;
  /** The tables and `table.column` names that are not compared. */
  readonly ignore: readonly string[];
  /** Work continues after the response, and the workload has no `settled`. */
  readonly isOpenEnded: boolean;
  /**
   * The repetitions are far enough apart to show which values follow the clock. In older recordings
   * they are not, so all times are masked there.
   */
  readonly isSpaced?: boolean;
  /** Absent in older recordings. */
  readonly tableRoles?: TableRoles;
  /** The declared `effects`. Absent in older recordings, which lack the evidence for some rules. */
  readonly intents?: EffectIntents;
  /** The columns to which the requests write the current time. */
  readonly stamps?: readonly string[];
  /** The written columns by which a timer looks for work, such as `events.processed_at`. */
  readonly sought?: readonly string[];
  /** Present if the rows of large tables are reduced to samples. */
  readonly digest?: DigestMasks;
}

export interface Trial {
  readonly disturbance: Disturbance;
  readonly observed: Observation;
  /**
   * Present if `observed` differs from the references: the outcome of resending, without a reset.
   */
  readonly again?: Observation;
  /** After a failure and a reset, the request kept ending like this, unlike its reference. */
  readonly unrecovered?: Observation;
  /**
   * For a race that differs from the references: the outcome if the background work starts only
   * after both responses. Any queue may give that order.
   */
  readonly deferred?: Observation;
  /** Replace the subject's references, if their digest lacks rows that differ in this trial. */
  readonly references?: References;
}

export interface Coverage {
  readonly subject: string;
  readonly kind: 'races' | 'failures';
  readonly tried: number;
  /** An estimate until the exploration of the subject starts. */
  readonly planned: number;
  /** Present with `--depth first`: how many further trials it has left out of the plan. */
  readonly skipped?: number;
  /** For failures, the number of statements that they target. */
  readonly statements: number;
}

/** An action, a pair or some background work that has no trial. */
export interface UntestedSubject {
  readonly subject: string;
  readonly why: string;
}

/** What became of an endpoint of recorded traffic. */
export type EndpointStatus =
  | 'tested'
  | 'not-tested'
  | 'not-replayed'
  | 'no-change'
  | 'not-recorded';

/** An endpoint that the traffic writes with, or that only an OpenAPI file has. */
export interface EndpointCoverage {
  /** `PUT /orders/*`, or `mutation addItem`. */
  readonly endpoint: string;
  readonly status: EndpointStatus;
  readonly why?: string;
}

/** How much of an application its recorded traffic has reached. */
export interface TrafficCoverage {
  readonly requests: number;
  /** How many of them got their recorded status. */
  readonly replayed: number;
  readonly endpoints: readonly EndpointCoverage[];
}

/** The value of each mark, by name. All marks are in the load phase. */
export interface ExploreMarks {
  /** The trials up to the next such mark are compared with these references. */
  'explore-subject': {
    readonly subject: Subject;
    readonly references: References;
    /** The instances have just been restarted, to confirm a violation. */
    readonly isRestarted: boolean;
  };
  /**
   * One trial. A trial that differs from the references is repeated, and only the repetition
   * counts. A violation counts only if it also shows after the instances were restarted.
   */
  'explore-trial': Trial & {
    readonly isRepetition: boolean;
    /**
     * It was judged a violation before secrets were redacted, which can hide the deciding numbers.
     */
    readonly isViolation?: true;
  };
  /**
   * Makes the verdict of its subject `unknown`, or of the whole exploration if it has no subject.
   */
  'explore-doubt': { readonly subject?: string; readonly type: string; readonly why: string };
  'explore-ended': {
    readonly coverage: readonly Coverage[];
    readonly seconds: number;
    /** Whether any request of the workload changed a row or wrote to another role. */
    readonly hasWritten: boolean;
    /** Tables that are not compared, because they change while the service is idle. */
    readonly restless: readonly string[];
    readonly untested?: readonly UntestedSubject[];
    /** What the method cannot show for this service, each as a phrase. */
    readonly limits?: readonly string[];
    /** Those of `limits` that come from this run's service, workload or flags. */
    readonly gaps?: readonly string[];
    readonly unusedIntents?: readonly UnusedIntent[];
    /** Present if the requests came from recorded traffic. */
    readonly traffic?: TrafficCoverage;
  };
}

/** Ends the description of a crash that the role's restart policy allows. */
export const coveredByPolicy = '; its restart policy covers this';

export const isCoveredCrash = (crash: string | undefined): boolean =>
  crash?.endsWith(coveredByPolicy) === true;
