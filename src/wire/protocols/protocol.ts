/**
 * Everything that dsp knows about one wire protocol. Each protocol implements this interface in its
 * own folder, and other code asks the object instead of comparing protocol names.
 *
 * The tap is the part of dsp's relay that reads the traffic between processes. A story is the
 * account of a failure in a report, and a role is one kind of process in the tested system.
 */
import type { ProtocolName, Sent } from '../../core/model/exchange.ts';
import type { Access } from '../../sql/access.ts';
import type { Dialect } from '../../sql/tokens.ts';
import type { StoredEntry, TableQueries } from './common/contents.ts';
import type { ReaderListener, ProtocolReader } from './common/reader.ts';
import type { Redactable, Redacted } from './common/redaction.ts';
import type { ReplayControl } from './common/replay.ts';
import type { StateDriver } from './common/store.ts';

/**
 * The form of a protocol's requests and results. Stories and the scheduler rely on this form.
 *
 * - `sql`: a request is a statement in the protocol's `dialect`, and a result lists rows.
 * - `key-value`: a request is a command name followed by keys and values, such as `SET n 5`.
 * - `service-call`: a request is `METHOD target`, and a result starts with a status like HTTP's.
 */
export type Family = 'sql' | 'key-value' | 'service-call';

export interface Protocol {
  /** Wire logs and marks store this name, so it must never change. */
  readonly name: ProtocolName;
  readonly family: Family;
  /** The schemes, without the colon, that identify the protocol in a role's `url`. */
  readonly urlSchemes: readonly string[];
  /** Whether each request is a mail, which its receiver delivers as often as it arrives. */
  readonly carriesMail?: boolean;

  /**
   * Whether a connection speaks this protocol, given its first six bytes and the side that sent
   * them. Throws `Unreadable` for a variant that it recognises but cannot read.
   */
  detect(opening: Buffer, isClient: boolean): boolean;
  /** Creates the reader for one connection. */
  createReader(listener: ReaderListener): ProtocolReader;
  /** Whether `detect` also matches other protocols, so that only a session id confirms it. */
  readonly isConfirmedBySession?: boolean;

  /** Says what a request reads and writes. A request that may write counts as a write. */
  classify(text: string): Access;
  /** A faster equivalent of `classify(text).transaction`, which the tap needs for each request. */
  transactionAfter?(text: string): Access['transaction'];
  /** Whether a request that was stored without its protocol looks like one of this protocol. */
  resembles(text: string): boolean;
  /** Whether the receiver of a call should treat an equal second one as the same. */
  isRepeatable?(request: Sent): boolean;
  /** Whether a request takes a job from a queue. */
  isClaim?(text: string): boolean;
  /** Whether a request waits on the server until a job arrives. */
  isBlockingPop?(text: string): boolean;
  /** What a request would do to a lease, which is a lock that expires. */
  leaseCommandOf?(text: string): LeaseCommand | undefined;
  /** Removes the secrets from a request, and says how to remove them from its result. */
  redact(exchange: Redactable): Redacted;

  /** Present for the `sql` family only. */
  readonly dialect?: Dialect;
  /** Whether a transaction can start without `BEGIN`, which only the server's reply then shows. */
  readonly hasImplicitTransactions?: boolean;
  /** The npm package through which a workload's SQL queries reach the server. */
  readonly driverPackage?: string;
  /** Adds the connection options that are safe only for a server that dsp started. */
  trustedUrl?(url: string): string;
  /** Whether `dsp explore` terminates TLS on the links from services to such a server. */
  readonly isTlsTerminated?: boolean;

  /** How a sweep reads the data of an `sql` server. */
  readonly tableQueries?: TableQueries;
  /** How a sweep reads the data of a `key-value` server. */
  readonly readEntries?: (url: string) => Promise<StoredEntry[]>;

  /** Absent if a replica applies each change before it acknowledges that change. */
  readonly replay?: ReplayControl;

  /** Absent if dsp injects no errors into the protocol. */
  readonly errors?: ProtocolErrors;
  /** Without it, no error shows whether the server works. */
  readonly errorKinds?: ErrorKinds;
  /** Absent if `dsp explore` cannot restore the data of such a server. */
  readonly state?: ProtocolState;
}

/** `token` is the value by which an owner knows its lease. `ms` is the lease's duration. */
export type LeaseCommand = { readonly key: string } & (
  | {
      readonly kind: 'take';
      readonly token: string | undefined;
      /** Absent if a later `extend` sets it. */
      readonly ms?: number | undefined;
      /** Only its arguments suggest a lease. With the owner's token, it is a renewal. */
      readonly isScript?: true;
      readonly isGranted: (result: string) => boolean;
    }
  | { readonly kind: 'extend'; readonly ms: number }
  // Without a token, it frees the lease of any owner.
  | { readonly kind: 'free'; readonly token?: string }
);

/** The code of an error as the server reports it: `40001`, `READONLY` or `503`. */
export type ServerErrorCode = string;

/** A request, with the facts that decide which errors a real server could return for it. */
export interface ClassifiedRequest {
  readonly exchange: Pick<Sent, 'text'>;
  readonly access: Access;
  /** Whether a transaction was open before the request. */
  readonly isInTransaction: boolean;
}

/**
 * The errors that dsp can inject. Only errors that a real server could return are offered, because
 * a service need not handle the others.
 */
export interface ProtocolErrors {
  /** Builds the server's error reply. Drivers match some messages, so those do not mention dsp. */
  encode(code: ServerErrorCode, request: string): ErrorReply;
  /** The errors of a slow or failing server. `500 after` lets the server do the work. */
  outagesOf(request: ClassifiedRequest): string[];
  /** Creates the tracker for one connection. */
  trackConflicts?(): ConflictTracker;
  /** Whether an error, given as its code or its text, rolls back the whole transaction. */
  rollsBack?(error: string): boolean;
  /** The errors of a statement that has waited or run for too long. */
  readonly timeouts?: readonly ServerErrorCode[];
  /** The error with which a replica would refuse the request, if any. */
  readonly readOnlyErrorOf?: (request: ClassifiedRequest) => ServerErrorCode | undefined;
  /** Whether a request asks if the server is a replica, as a pool's health check may. */
  readonly asksForRole?: (text: string) => boolean;
}

export interface ErrorReply {
  readonly bytes: Buffer;
  /** The result that the protocol's reader reports for `bytes`. */
  readonly text: string;
}

/** Follows the requests of one connection, to know which conflicts are possible. */
export interface ConflictTracker {
  /** Must be called for every request, before `conflictsOf`. */
  follow(request: ClassifiedRequest): void;
  /** The errors that a concurrent transaction could cause for the request. */
  conflictsOf(request: ClassifiedRequest): ServerErrorCode[];
}

export interface ProtocolState {
  /** A role that listens on this port is taken for a database, and must have a `url`. */
  readonly defaultPort: number;
  /** Tells the user how to keep the server's files inside the run. Ends with "the dataFolder". */
  readonly dataFolderHint: string;
  /** Imports the driver. Only `dsp explore` needs it, so other commands do not load it. */
  load(): Promise<StateDriver>;
}

/**
 * An error about the data is `served`, or a `conflict` if what the request would create exists. A
 * server that is unavailable has `refused`.
 */
export type ErrorKind = 'served' | 'conflict' | 'refused';

/** The first pattern that matches the text of an error decides. */
export type ErrorKinds = readonly (readonly [RegExp, ErrorKind])[];
