/**
 * Pairs each completion in a history file with its invocation, and decides which operations become
 * entries of the history. An operation is left out if its pairing is uncertain;
 * `history-builder.ts` states the rules. Entries are identified by their row in the history's
 * columns, which store each process, function and key as a number. The "quick reader" is the fast
 * path of the parsers, and works on these numbers directly.
 *
 * A problem `weakens` the history if it only makes an outcome unknown, and `misleads` if the
 * verdict may be wrong. Leaving out a failed operation only weakens, because it had no effect.
 */
import { absent, type GrowingColumns, typeNumbers } from '../../core/history/entry-columns.ts';
import { type Entry, isClient, type Key, type ProcessId } from '../../core/history/entry.ts';
import { grownCopy } from '../../core/data/larger.ts';
import { knownNumberOf } from '../../core/data/numbering.ts';
import { errorAtLine } from './foreign.ts';
import type { ProblemLog } from './problems.ts';

export interface Admission {
  /**
   * Returns the row of a completion's invocation, `none` for an invocation or a nemesis's entry, or
   * `leftOut`.
   */
  admit(operation: Admitted, line: number): number;
  /**
   * Like `admit`, for the quick reader: takes a client's operation as the numbers of its fields in
   * the columns. It notes no problems, and returns `leftOut` for any operation that needs `admit`.
   */
  admitNumbers(process: number, type: number, f: number, key: number): number;
  /** Notes a completion without an invocation. */
  noteUninvoked(operation: Admitted, line: number): void;
  /** Must be called after an operation has become the entry in `row`. */
  added(row: number): void;
}

/** There is no invocation. */
export const noInvocation = -1;
/** The operation does not become an entry. */
export const leftOut = -2;

/** `key` is undefined if the operation has no separate key field. */
export interface Admitted extends Pick<Entry, 'process' | 'type' | 'f'> {
  readonly key?: Key | undefined;
}

/** Access to the entries that have been added so far. */
export interface AddedEntries {
  readonly lineOf: (row: number) => number;
  /** The key that the operation was invoked with. */
  readonly keyOf: (invocation: number) => Key | undefined;
  /** Adds an `info` completion for the operation that was invoked in this row. */
  abandon(invocation: number, line: number): void;
}

/** Creates the `Admission` for one file. It notes in `log` what it leaves out. */
export function admissionOf(
  source: string,
  log: ProblemLog,
  columns: GrowingColumns,
  entries: AddedEntries,
): Admission {
  /** Indexed by a process's number: the row of its open invocation plus one, or 0. */
  let openRowPlusOne = new Int32Array(64);
  /** Processes that invoked while an operation was open. Their completions are ambiguous. */
  const unreliable = new Set<ProcessId>();
  const openInvocationOf = (process: ProcessId): number => {
    const number = knownNumberOf(columns.numberings.processes, process);
    return number === undefined ? noInvocation : (openRowPlusOne[number] ?? 0) - 1;
  };
  /** If the process still has an open operation, ends that as unknown and distrusts the process. */
  const invoke = (process: ProcessId, line: number): void => {
    const pending = openInvocationOf(process);
    if (pending === noInvocation) return;
    const problem = `process ${process} invokes while its operation of line ${entries.lineOf(pending)} is open`;
    if (!unreliable.has(process)) log.note(errorAtLine(source, line, problem), 'weakens');
    unreliable.add(process);
    entries.abandon(pending, line);
  };
  const noteUninvoked = ({ process, type }: Admitted, line: number): void => {
    const problem = `process ${process} completes an operation that it did not invoke`;
    log.note(errorAtLine(source, line, problem), type === 'fail' ? 'weakens' : 'misleads');
  };
  /** Returns the row of the matching invocation, or `leftOut` if there is none. */
  const complete = ({ process, type, f, key }: Admitted, line: number): number => {
    if (unreliable.has(process)) return leftOut;
    const pending = openInvocationOf(process);
    if (pending === noInvocation) {
      noteUninvoked({ process, type, f }, line);
      return leftOut;
    }
    const invokedF = columns.functions[columns.f[pending]!]!;
    const invokedKey = entries.keyOf(pending);
    if (invokedF === f && (key === undefined || key === invokedKey)) return pending;
    entries.abandon(pending, line);
    const problem = `process ${process} completes ${describeCall(f, key)} but invoked ${describeCall(invokedF, invokedKey)}`;
    log.note(errorAtLine(source, line, problem), type === 'fail' ? 'weakens' : 'misleads');
    return leftOut;
  };
  return {
    noteUninvoked,
    admit(operation, line) {
      const { process, type } = operation;
      if (!isClient(process)) return noInvocation;
      if (type !== 'invoke') return complete(operation, line);
      invoke(process, line);
      return noInvocation;
    },
    admitNumbers(process, type, f, key) {
      if (unreliable.size > 0 && unreliable.has(columns.processes[process]!)) return leftOut;
      const pending = (openRowPlusOne[process] ?? 0) - 1;
      if (type === typeNumbers.invoke) return pending === noInvocation ? noInvocation : leftOut;
      if (pending === noInvocation || columns.f[pending] !== f) return leftOut;
      return key === absent || key === columns.key[pending] ? pending : leftOut;
    },
    added(row) {
      const process = columns.process[row]!;
      if (process >= openRowPlusOne.length) openRowPlusOne = grownCopy(openRowPlusOne, process + 1);
      const isOpen = columns.type[row] === typeNumbers.invoke;
      openRowPlusOne[process] = isOpen ? row + 1 : 0;
    },
  };
}

const describeCall = (f: string, key: Key | undefined): string =>
  key === undefined ? f : `${f} of key ${key}`;
