/**
 * Postpones the report of exits that cannot be judged yet. A node may exit when it is removed from
 * its cluster, and whether a removal took effect shows only after healing.
 */
import { type ExcusingCause, isExcusedBy } from '../core/faults/excuses.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { Crash } from '../core/text/crash-reports.ts';

export class HeldExits {
  readonly #holds = new Map<NodeId, { cause: ExcusingCause; reports: (() => void)[] }>();

  hold(node: NodeId, cause: ExcusingCause): (wereExpected: boolean) => void {
    const reports: (() => void)[] = [];
    this.#holds.set(node, { cause, reports });
    return (wereExpected) => {
      this.#holds.delete(node);
      if (!wereExpected) for (const report of reports) report();
    };
  }

  /** An exit that the cause would not excuse is reported at once. */
  reportOrHold(node: NodeId, crash: Crash, report: () => void): void {
    const hold = this.#holds.get(node);
    if (hold !== undefined && isExcusedBy(hold.cause, crash)) hold.reports.push(report);
    else report();
  }
}
