/**
 * Postpones the report of exits that cannot be judged yet. A node may exit when it is removed from
 * its cluster, and whether a removal took effect shows only after healing.
 */
import type { NodeId } from '../core/model/ids.ts';

export class HeldExits {
  readonly #reports = new Map<NodeId, (() => void)[]>();

  hold(node: NodeId): (wereExpected: boolean) => void {
    const reports: (() => void)[] = [];
    this.#reports.set(node, reports);
    return (wereExpected) => {
      this.#reports.delete(node);
      if (!wereExpected) for (const report of reports) report();
    };
  }

  reportOrHold(node: NodeId, report: () => void): void {
    const held = this.#reports.get(node);
    if (held === undefined) report();
    else held.push(report);
  }
}
