/**
 * Keeps the load from repairing what a replica has missed. A store that sends a key's whole state
 * makes up for a lost message with the next write. So the first writes under each fault go to fresh
 * keys, which only the store itself can bring to the other replicas.
 */
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import { isNemesis, type Entry, type Key } from '../../core/history/entry.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { Workload } from '../../core/seams/workload.ts';

/** Some go to a node that is down. */
const writesPerFault = 4;

export class MissedWrites {
  readonly #writeOf: Workload['firstWrite'];
  readonly #freshKey: () => Key;
  #due = 0;

  /** Without `writeOf`, the load stays as it is. */
  constructor(writeOf: Workload['firstWrite'], freshKey: () => Key) {
    this.#writeOf = writeOf;
    this.#freshKey = freshKey;
  }

  note({ process, type, f }: Entry): void {
    if (isNemesis(process)) this.#due = f === 'start' && type === 'ok' ? writesPerFault : 0;
  }

  /** The write to invoke instead of an operation of the load, if one is due. */
  insteadOf(operation: OperationSpec): OperationSpec | undefined {
    if (this.#writeOf === undefined || this.#due === 0 || isRead(operationKindOf(operation)))
      return undefined;
    this.#due -= 1;
    return { ...operation, ...this.#writeOf(this.#freshKey(), 1) };
  }
}
