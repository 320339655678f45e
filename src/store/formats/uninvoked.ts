/**
 * Holds back completions until a client of the file invokes something. If none ever does, the file
 * is an excerpt or a list of bare transactions, and the builder reads them as such.
 */
import { isClient } from '../../core/history/entry.ts';
import type { OperationFields } from './foreign.ts';
import type { HistoryInProgress } from './in-progress.ts';

export interface HeldCompletion {
  readonly fields: OperationFields;
  readonly line: number;
}

export interface Uninvoked {
  /** Whether the operation is held back. */
  holds(fields: OperationFields, line: number): boolean;
  /** All completions of a file without invocations; none for any other file. */
  release(): readonly HeldCompletion[];
}

/** Once an invocation arrives, the held completions are noted as lacking their invocations. */
export function uninvokedOf({ columns, admission }: HistoryInProgress): Uninvoked {
  const held: HeldCompletion[] = [];
  let scannedRows = 0;
  let isInvoked = false;
  // Whether a client has invoked anything. The parsers' fast path adds invocations without calling
  // `holds`, so the rows of the history are searched too: any client's row implies an invocation.
  // If there is one, the held completions are reported and dropped.
  const hasInvocations = (): boolean => {
    while (!isInvoked && scannedRows < columns.length)
      isInvoked = isClient(columns.processes[columns.process[scannedRows++]!]!);
    if (isInvoked && held.length > 0)
      for (const { fields, line } of held.splice(0)) admission.noteUninvoked(fields, line);
    return isInvoked;
  };
  return {
    holds(fields, line) {
      isInvoked ||= fields.type === 'invoke' && isClient(fields.process);
      if (hasInvocations() || !isClient(fields.process)) return false;
      held.push({ fields, line });
      return true;
    },
    release: () => (hasInvocations() ? [] : held),
  };
}
