/** Decides which operations of a file become entries: those whose pairing is certain. */
import { absent, type GrowingColumns, typeNumbers } from '../../core/history/entry-columns.ts';
import { type Entry, isClient, type Key, type ProcessId } from '../../core/history/entry.ts';
import { larger } from '../../core/data/larger.ts';
import { knownNumberOf } from '../../core/data/numbering.ts';
import { at } from './foreign.ts';
import type { ProblemLog } from './problems.ts';

export interface Admission {
  /** The place of a completion's invocation; `none` for an invocation, and for nemeses. */
  admit(operation: Admitted, line: number): number;
  /**
   * The same for a client's operation, given the numbers of its fields in the columns. `leftOut`
   * also stands for an operation that `admit` must look at.
   */
  admitNumbers(process: number, type: number, f: number, key: number): number;
  /** Notes a completion without an invocation. */
  noteUninvoked(operation: Admitted, line: number): void;
  /** Called after an operation became the entry at `place`. */
  placed(place: number): void;
}

/** There is no invocation. */
export const none = -1;
/** The operation does not become an entry. */
export const leftOut = -2;

/** The key is undefined where none stands beside the value. */
export interface Admitted extends Pick<Entry, 'process' | 'type' | 'f'> {
  readonly key?: Key | undefined;
}

export interface Placed {
  readonly lineOf: (place: number) => number;
  /** The key that the operation was invoked with. */
  readonly keyOf: (invocation: number) => Key | undefined;
  /** Adds an `info` completion for the operation invoked there. */
  abandon(invocation: number, line: number): void;
}

/** Notes what it leaves out; `history-builder.ts` has the rules. */
export function admissionOf(
  source: string,
  log: ProblemLog,
  columns: GrowingColumns,
  entries: Placed,
): Admission {
  /** By a process's number: the place of its open invocation plus one, or 0. */
  let open = new Int32Array(64);
  const unreliable = new Set<ProcessId>();
  const openOf = (process: ProcessId): number => {
    const number = knownNumberOf(columns.numberings.processes, process);
    return number === undefined ? none : (open[number] ?? 0) - 1;
  };
  const invoke = (process: ProcessId, line: number): void => {
    const pending = openOf(process);
    if (pending === none) return;
    const problem = `process ${process} invokes while its operation of line ${entries.lineOf(pending)} is open`;
    if (!unreliable.has(process)) log.note(at(source, line, problem), 'weakens');
    unreliable.add(process);
    entries.abandon(pending, line);
  };
  const noteUninvoked = ({ process, type }: Admitted, line: number): void => {
    const problem = `process ${process} completes an operation that it did not invoke`;
    log.note(at(source, line, problem), type === 'fail' ? 'weakens' : 'misleads');
  };
  const complete = ({ process, type, f, key }: Admitted, line: number): number => {
    if (unreliable.has(process)) return leftOut;
    const pending = openOf(process);
    if (pending === none) {
      noteUninvoked({ process, type, f }, line);
      return leftOut;
    }
    const invokedF = columns.functions[columns.f[pending]!]!;
    const invokedKey = entries.keyOf(pending);
    if (invokedF === f && (key === undefined || key === invokedKey)) return pending;
    entries.abandon(pending, line);
    const problem = `process ${process} completes ${called(f, key)} but invoked ${called(invokedF, invokedKey)}`;
    log.note(at(source, line, problem), type === 'fail' ? 'weakens' : 'misleads');
    return leftOut;
  };
  return {
    noteUninvoked,
    admit(operation, line) {
      const { process, type } = operation;
      if (!isClient(process)) return none;
      if (type !== 'invoke') return complete(operation, line);
      invoke(process, line);
      return none;
    },
    admitNumbers(process, type, f, key) {
      if (unreliable.size > 0 && unreliable.has(columns.processes[process]!)) return leftOut;
      const pending = (open[process] ?? 0) - 1;
      if (type === typeNumbers.invoke) return pending === none ? none : leftOut;
      if (pending === none || columns.f[pending] !== f) return leftOut;
      return key === absent || key === columns.key[pending] ? pending : leftOut;
    },
    placed(place) {
      const process = columns.process[place]!;
      if (process >= open.length) open = larger(open, process + 1);
      const isOpen = columns.type[place] === typeNumbers.invoke;
      open[process] = isOpen ? place + 1 : 0;
    },
  };
}

const called = (f: string, key: Key | undefined): string =>
  key === undefined ? f : `${f} of key ${key}`;
