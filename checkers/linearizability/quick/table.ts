/**
 * The input of the quick pass: a history of registers as a table, with one row of integers per
 * operation, grouped by object.
 *
 * The quick pass (`quick.ts`) looks for a linearization without backtracking. An object is one
 * key. An operation is required if it must take effect, and optional if its outcome is unknown.
 */
import type { Key } from '../../../src/core/history/entry.ts';

/**
 * Rows are grouped by object, in the order of invocations, so that neighbours share cache lines. An
 * operation's number is the offset of its row.
 */
export interface OperationTable {
  /** The number of operations. */
  readonly count: number;
  /** The keys, by the numbers of their objects. */
  readonly keys: readonly (Key | undefined)[];
  /** By object, the start of its operations, with one more element for the end. */
  readonly begins: Int32Array;
  /** By object, how many of them must take effect. */
  readonly required: Int32Array;
  /** All rows, one after the other. The constants below name the columns. */
  readonly rows: Int32Array;
  /** By row: 1 + the value that the operation forbids; 0 for none, which is the usual case. */
  readonly forbids: Int32Array;
  /** The number of distinct values. */
  readonly values: number;
  readonly okCount: number;
  /**
   * By entry of the history: 1 + the position of the operation that is called there, or the
   * negative of that where it returns; 0 for entries that constrain nothing. Positions count
   * operations in the order of their invocations.
   */
  readonly eventAt: Int32Array;
  /** By position: the operation's number, and its object. */
  readonly numbers: Int32Array;
  readonly objects: Int32Array;
}

/** The index of an operation's row: its number divided by `rowLength`. */
export const rowIndexOf = (operation: number): number => operation >> 2;

/** The length of a row, and its columns. Four rows fill a cache line. */
export const rowLength = 4;
/**
 * The numbers of the values that an operation needs and leaves: -1 for none, 0 is the initial one.
 */
export const needsColumn = 0;
export const leavesColumn = 1;
/** The position of its invocation in the list of entries. */
export const invokedColumn = 2;
/** The position of its completion if it is required; `optionalEnd` or `silent` for others. */
export const endColumn = 3;

/** Marks an operation without constraints: it failed, or is a read without a result. */
export const silent = -(2 ** 31);
/**
 * Encodes the end of an optional operation as a negative number: the complement of its completion's
 * position, or -1 if it has none.
 */
export const optionalEnd = (completed: number): number => (completed < 0 ? -1 : ~completed);

export const isRequired = (rows: Int32Array, operation: number): boolean =>
  rows[operation + endColumn]! >= 0;

/** The position of the completion of an operation that is not silent; -1 for none. */
export function completionPositionOf({ rows }: OperationTable, operation: number): number {
  const end = rows[operation + endColumn]!;
  return end === -1 || end >= 0 ? end : ~end;
}

export const objectSizeOf = ({ begins }: OperationTable, object: number): number =>
  rowIndexOf(begins[object + 1]! - begins[object]!);
