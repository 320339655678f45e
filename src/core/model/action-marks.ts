/**
 * The marks that a workload of actions writes to the history. An action is an operation in the
 * user's terms, such as `deposit`. A mark is an entry that is not an operation, such as the result
 * of an invariant. The checkers read only these marks, so `dsp check` needs neither the cluster nor
 * the configuration.
 *
 * `once.ACTION` is the user's function that lists the ids of the actions whose effect the system
 * has stored, so that dsp can find lost and repeated ones.
 */
import { type Entry, phaseProcess } from '../history/entry.ts';

/** The value of each mark, by the mark's name. */
export interface ActionMarks {
  /** The last result of `once.ACTION`, without the ids that existed before any action. */
  readonly once: InspectionEnding & {
    readonly action: string;
    readonly ids: readonly number[];
    /**
     * Every instance of the service is asked. This names the one that failed, if another passed.
     */
    readonly node?: string;
    /** `ids` must also contain the actions that failed only when they read their writes back. */
    readonly coversReadBacks?: true;
    /** dsp waited for the time allowed for recovery, so that a failed action could be undone. */
    readonly awaitsUndo?: true;
  };
  /** The last result of an invariant, or its first failure under load. */
  readonly invariant: InspectionEnding & {
    readonly name: string;
    /** See `once`. */
    readonly node?: string;
    readonly underLoad?: true;
    /** Absent if it held. */
    readonly failure?: FailedAssertion;
    /** With `underLoad`, and if it held: how often it was evaluated. */
    readonly times?: number;
  };
  readonly 'assertion-failed': FailedAssertion & { readonly action: string; readonly id: number };
  /** A 5xx response to an action, or a 2xx response with GraphQL or JSON-RPC errors. */
  readonly 'server-error': {
    readonly action: string;
    readonly id: number;
    readonly node: string;
    /** `POST /orders`. */
    readonly request: string;
    readonly status: number;
    /** The start of the body, on one line. */
    readonly body: string;
  };
  /** All writes of an action so far were acknowledged, and it threw at or after a later read. */
  readonly 'read-back-failed': { readonly id: number; readonly requests: readonly string[] };
  /** A `once` or an invariant could not read the service after healing. */
  readonly 'not-inspected': { readonly message: string };
  /** A possible violation that the workload does not assert. `id` is that of an action. */
  readonly 'workload-warning': {
    readonly type: string;
    readonly title: string;
    readonly message: string;
    readonly id?: number;
  };
  /** An error in the user's own code, which says nothing about the system. */
  readonly 'workload-error': { readonly message: string };
}

/** Why a failing result is inconclusive: the system might have passed with more time. */
export interface InspectionEnding {
  /**
   * `cut-short`: the run did not wait for the whole time allowed for recovery. `catching-up`: the
   * result was still improving. `queued`: jobs were waiting for their leases.
   */
  readonly unfinished?: 'cut-short' | 'catching-up' | 'queued';
  /** dsp had advanced the clocks, so data that was there before may have expired. */
  readonly isAfterJump?: true;
}

export interface FailedAssertion {
  readonly message: string;
  /** `dsp.config.ts:12`. */
  readonly origin?: string;
  /** The numbers and words in the first rows that it rejected, which may be keys and ids. */
  readonly rows?: readonly (readonly (number | string)[])[];
  /** The query, for an invariant that is written as SQL. */
  readonly query?: string;
}

/** Counts and sums are neither keys nor ids, so `rows` leaves these columns out. */
export const amountColumn = /^(n|count|total|sum|balance)$/i;

/**
 * Suffix of the error of an action whose request was rejected after an earlier one was accepted.
 * The outcome is unknown, but the system did respond.
 */
export const refusedHalfway = ' after another request';

/** Writes a mark to the history. */
export type NoteMark = <Name extends keyof ActionMarks>(
  name: Name,
  value: ActionMarks[Name],
) => void;

/** The marks of one name. A damaged history may have any value there, so fields may be missing. */
export const actionMarks = <Name extends keyof ActionMarks>(
  marks: readonly Entry[],
  name: Name,
): (Partial<ActionMarks[Name]> & { readonly index: number })[] =>
  marks
    .filter(({ process, f }) => process === phaseProcess && f === name)
    .map(({ index, value }) => Object.assign({}, value as Partial<ActionMarks[Name]>, { index }));
