/**
 * A history: the ordered entries of one run, of clients and nemeses alike.
 *
 * Every entry is one fact: a process invoked an operation, or its operation completed. `ok` means
 * that it happened, `fail` that it definitely did not, `info` that the outcome is unknown. A client
 * whose operation ended in `info` is retired, because that operation may still take effect at any
 * later time.
 */
import type { NodeId } from '../model/ids.ts';
import type { Lists } from './lists.ts';

export type EntryType = 'invoke' | 'ok' | 'fail' | 'info';

/** A client is a number, a nemesis has its family's name, and `phase` marks phases of the run. */
export type ProcessId = number | NemesisProcess | typeof phaseProcess;
export type NemesisProcess = `nemesis:${string}`;
export const phaseProcess = 'phase' as const;

/** One event of a history: the invocation or the completion of an operation. */
export interface Entry {
  /** Position in the history, from 0, without gaps. */
  readonly index: number;
  /** True time since the run's origin in nanoseconds; it never decreases. */
  readonly timeNs: number;
  readonly process: ProcessId;
  readonly type: EntryType;
  /** The function: `read`, `write`; `start`, `stop` for a nemesis; the name of a phase. */
  readonly f: string;
  /** The independent object that it acts on, in workloads that have several. */
  readonly key?: Key;
  /** Arguments at the invocation, result at an `ok`. */
  readonly value: unknown;
  /** Why an operation failed or is unknown: a code of the error registry. */
  readonly error?: string;
  /** The node that the client talked to. */
  readonly node?: NodeId;
  /** At the completion of an action: its HTTP requests, as in `POST /orders → 201`. */
  readonly requests?: readonly string[];
}

export type Key = number | string;

/** The first line of a history file. */
export interface HistoryHeader {
  readonly format: 'dsp-history';
  readonly version: 1;
  /** True time of the run's origin on the recording host; traces use the same time. */
  readonly originNs: number;
  /** When the run began, by the host's wall clock, ISO 8601; for display only. */
  readonly startedAt: string;
  /**
   * Only for transactions that were recorded without times. The order of entries then means the
   * order within each session, or nothing.
   */
  readonly order?: 'sessions' | 'none';
  /**
   * Only for Elle's explanation of a cycle: the dependencies that it states. Its entries overlap
   * unless it proves their order, so real time can refute a level, but not prove one.
   */
  readonly explanation?: readonly StatedDependency[];
}

/**
 * `to` wrote `value`, a later version than `from` wrote or read. Both are positions among the
 * invocations, from 0.
 */
export interface StatedDependency {
  readonly from: number;
  readonly to: number;
  readonly kind: 'ww' | 'rw';
  readonly key: string;
  readonly value: string;
}

/** A history that need not be in memory. Its entries can be iterated any number of times. */
export interface RecordedHistory {
  readonly header: HistoryHeader;
  readonly entries: Iterable<Entry>;
  /** The last line was incomplete, as after a kill of the controller, and was dropped. */
  readonly torn: boolean;
}

/** A history in memory. */
export interface History extends RecordedHistory {
  readonly entries: readonly Entry[];
  /** The same entries, if read from a file; `entries` are then built on first access. */
  readonly columns?: EntryColumns;
  /** The indexes of the entries with Jepsen's flag `final?`; absent if there are none. */
  readonly flaggedFinal?: ReadonlySet<number>;
}

export const isClient = (process: ProcessId): process is number => typeof process === 'number';
/** False for the phase marks. */
export const isNemesis = (process: ProcessId): process is NemesisProcess =>
  typeof process === 'string' && process.startsWith('nemesis:');
export const nemesisProcess = (family: string): NemesisProcess => `nemesis:${family}`;

/** Entries as one array per field; `entry-columns.ts` builds and reads them. */
export interface EntryColumns {
  readonly length: number;
  readonly processes: readonly ProcessId[];
  readonly functions: readonly string[];
  readonly keys: readonly Key[];
  readonly nodes: readonly NodeId[];
  /** Small integers are stored once, maps once per occurrence. */
  readonly values: readonly unknown[];
  /** Values that are lists (see lists.ts). */
  readonly lists: Readonly<Lists>;
  /** Indexed by row, like the columns below; an array may be longer than `length`. */
  readonly process: Int32Array;
  /** Indexes into `entryTypes`. */
  readonly type: Uint8Array;
  readonly f: Int32Array;
  /** `absent` where an entry has no key; the same holds for `node`. */
  readonly key: Int32Array;
  readonly node: Int32Array;
  /** Indexes into `values`, or lists. */
  readonly value: Int32Array;
  /** By row; contains only entries with an error. */
  readonly errors: ReadonlyMap<number, string>;
  /** The same for requests. */
  readonly requests: ReadonlyMap<number, readonly string[]>;
  /** Undefined if each entry's time equals its row. */
  readonly timeNs: Float64Array | undefined;
  /** Undefined if each entry's index equals its row, as in every file. */
  readonly index: Int32Array | undefined;
}
