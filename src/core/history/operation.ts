/** Operations, the input of checkers: each an invocation paired with its completion. */
import {
  absent,
  eachEntry,
  entryTypes,
  type HistoryEntries,
  indexAt,
  timeAt,
  valueAt,
} from './entry-columns.ts';
import type { Entry, Key, ProcessId, EntryColumns } from './entry.ts';

/** An invocation paired with its completion. */
export interface Operation {
  /** The index of its invocation in the history. */
  readonly invokeIndex: number;
  /** The index of its completion; absent while the outcome is unknown. */
  readonly completeIndex: number | undefined;
  readonly process: ProcessId;
  readonly f: string;
  readonly key: Key | undefined;
  /** The invocation's value. */
  readonly input: unknown;
  /** The value of an `ok`. */
  readonly output: unknown;
  /** `info` also stands for an operation that was still open when the history ended. */
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly error: string | undefined;
  readonly callNs: number;
  /** When it completed; infinite for `info`, which may take effect at any later time. */
  readonly returnNs: number;
}

/** In a history without times, the time of an entry is its index, and gives no durations. */
export const hasTime = ({
  callNs,
  invokeIndex,
}: Pick<Operation, 'callNs' | 'invokeIndex'>): boolean =>
  callNs !== invokeIndex || invokeIndex === 0;

/** A violation of the order of entries, at the given entry's index. */
export interface PairingProblem {
  readonly index: number;
  readonly problem: string;
}

export interface Paired {
  /** In invocation order. */
  readonly operations: readonly Operation[];
  readonly problems: readonly PairingProblem[];
}

/**
 * Pairs each invocation with its completion by process. Clients' entries only, unless `select` says
 * otherwise. Two problems are reported: a completion without an invocation, which is left out, and
 * a second invocation while one is open, which leaves the earlier operation's outcome unknown.
 */
export function pair(entries: Iterable<Entry>, select?: (entry: Entry) => boolean): Paired {
  const problems: PairingProblem[] = [];
  const pairs = entryPairsOf(entries, select, (problem) => void problems.push(problem));
  const operations = Array.from(pairs, ([invoke, completion]) => toOperation(invoke, completion));
  return { operations: operations.toSorted((a, b) => a.invokeIndex - b.invokeIndex), problems };
}

/** The completion is undefined when the outcome is unknown. */
export type InvokedAndCompleted = readonly [invoke: Entry, completion: Entry | undefined];

/**
 * Yields each invocation with its completion as soon as it has one, and at the end those without
 * any. Calls `onProblem` for each violation of the order of entries.
 */
export function* entryPairsOf(
  entries: Iterable<Entry>,
  select = (entry: Entry) => typeof entry.process === 'number',
  onProblem: (problem: PairingProblem) => void = () => {},
): Generator<InvokedAndCompleted, void> {
  const open = new Map<ProcessId, Entry>();
  for (const entry of entries) {
    if (!select(entry)) continue;
    const { index, process } = entry;
    const invoke = open.get(process);
    if (entry.type !== 'invoke') {
      open.delete(process);
      if (invoke !== undefined) yield [invoke, entry];
      else
        onProblem({
          index,
          problem: `process ${process} completes an operation that it did not invoke`,
        });
      continue;
    }
    open.set(process, entry);
    if (invoke === undefined) continue;
    onProblem({
      index,
      problem: `process ${process} invokes while its operation ${invoke.index} is open`,
    });
    yield [invoke, undefined];
  }
  for (const invoke of open.values()) yield [invoke, undefined];
}

export function toOperation(invoke: Entry, completion: Entry | undefined): Operation {
  const outcome =
    completion === undefined || completion.type === 'invoke' ? 'info' : completion.type;
  return {
    invokeIndex: invoke.index,
    completeIndex: completion?.index,
    process: invoke.process,
    f: invoke.f,
    key: invoke.key,
    input: invoke.value,
    output: outcome === 'ok' ? completion?.value : undefined,
    outcome,
    error: completion?.error,
    callNs: invoke.timeNs,
    returnNs: outcome === 'info' ? Number.POSITIVE_INFINITY : completion!.timeNs,
  };
}

/** The operations of clients, yielded as each completes. */
export const eachOperation = (history: HistoryEntries): Iterable<Operation> =>
  entryPairsOf(eachEntry(history)).map(([invoke, completion]) => toOperation(invoke, completion));

/** The operation with entries in these rows; `completed` is -1 for an unknown outcome. */
export function operationAt(columns: EntryColumns, invoked: number, completed: number): Operation {
  const type = completed < 0 ? 'info' : entryTypes[columns.type[completed]!]!;
  const outcome = type === 'invoke' ? 'info' : type;
  const key = columns.key[invoked]!;
  return {
    invokeIndex: indexAt(columns, invoked),
    completeIndex: completed < 0 ? undefined : indexAt(columns, completed),
    process: columns.processes[columns.process[invoked]!]!,
    f: columns.functions[columns.f[invoked]!]!,
    key: key === absent ? undefined : columns.keys[key],
    input: valueAt(columns, invoked),
    output: outcome === 'ok' ? valueAt(columns, completed) : undefined,
    outcome,
    error: completed < 0 ? undefined : columns.errors.get(completed),
    callNs: timeAt(columns, invoked),
    returnNs: outcome === 'info' ? Number.POSITIVE_INFINITY : timeAt(columns, completed),
  };
}
