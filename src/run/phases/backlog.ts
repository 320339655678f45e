/**
 * Estimates the work that clients have left behind: most servers still process a request after its
 * client has timed out. It assumes that they do so one at a time, at the best speed seen.
 */
import { isAbandoned } from '../../../checkers/availability/error-classes.ts';
import { operationKindOf } from '../../../checkers/availability/kinds.ts';
import type { Entry, ProcessId } from '../../core/history/entry.ts';

export class Backlog {
  /** When each process invoked its open operation. */
  readonly #invokedNs = new Map<ProcessId, number>();
  /** For each kind of operation, the duration of its fastest success. */
  readonly #fastestNs = new Map<string, number>();
  /** For each kind of operation, how many were abandoned. */
  readonly #abandoned = new Map<string, number>();

  /** Must be called with every entry of a client. */
  note(entry: Entry): void {
    const { process, type, timeNs } = entry;
    if (type === 'invoke') return void this.#invokedNs.set(process, timeNs);
    const kind = operationKindOf(entry);
    const tookNs = timeNs - this.#invokedNs.get(process)!;
    this.#invokedNs.delete(process);
    if (type === 'ok')
      this.#fastestNs.set(kind, Math.min(tookNs, this.#fastestNs.get(kind) ?? Infinity));
    else if (isAbandoned(entry)) this.#abandoned.set(kind, (this.#abandoned.get(kind) ?? 0) + 1);
  }

  /** The time that the server needs for all abandoned requests. */
  get workNs(): number {
    return this.#abandoned
      .entries()
      .reduce((sum, [kind, count]) => sum + count * (this.#fastestNs.get(kind) ?? 0), 0);
  }
}
