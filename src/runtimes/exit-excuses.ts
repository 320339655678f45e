/** Asks the table of excuses about an exit, with the causes that its node has at the moment. */
import { type ExcusingCause, graceSecondsOf, isExcusedBy } from '../core/faults/excuses.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { Crash } from '../core/text/crash-reports.ts';
import { type Clock, nsPerSecond } from '../core/time.ts';

export type DiskCauses = (node: NodeId) => readonly ExcusingCause[];

export class ExitExcuses {
  readonly #diskCauses: DiskCauses;
  readonly #clock: Clock;
  /** When the full disk of a node's current process got space again. */
  readonly #freedNs = new Map<NodeId, number>();

  constructor(diskCauses: DiskCauses, clock: Clock) {
    this.#diskCauses = diskCauses;
    this.#clock = clock;
  }

  onDiskFreed(node: NodeId): void {
    this.#freedNs.set(node, this.#clock.now());
  }

  /** A disk that was full excuses nothing in the next process. */
  onStart(node: NodeId): void {
    this.#freedNs.delete(node);
  }

  /** `isStarting`: the process has been restarted, and was never ready. */
  covers(node: NodeId, crash: Crash, isStarting: boolean): boolean {
    const causes = this.#diskCauses(node);
    const sinceFreedNs = this.#clock.now() - (this.#freedNs.get(node) ?? -Infinity);
    const wasFull =
      causes.includes('full-disk') || sinceFreedNs <= graceSecondsOf('full-disk') * nsPerSecond;
    if (wasFull && isExcusedBy('full-disk', crash)) return true;
    if (wasFull && isStarting && isExcusedBy('failed-start', crash)) return true;
    return causes.some((cause) => isExcusedBy(cause, crash));
  }
}
