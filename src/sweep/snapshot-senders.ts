/** Tracks which running processes may have sent a snapshot, so that no other is restarted. */
import { isClient } from '../core/history/entry.ts';
import type { NodeId } from '../core/model/ids.ts';
import { snapshotInstalled } from '../core/model/system-events.ts';
import type { Nodes } from '../core/seams/runtime.ts';
import type { ActiveRun } from '../run/phases/active-run.ts';

export function watchSnapshotSenders({ cluster, events, listeners }: ActiveRun): SnapshotSenders {
  const { clock, nodes } = cluster;
  const senders = new SnapshotSenders(clock, nodes);
  if (events?.isObserved(snapshotInstalled) !== true) return senders;
  let known = 0;
  listeners.add(({ process }) => {
    if (isClient(process)) return;
    const count = nodes.ids.reduce((sum, node) => sum + events.countOf(snapshotInstalled, node), 0);
    if (count > known) senders.noteSnapshot();
    known = count;
  });
  return senders;
}
import type { Clock } from '../core/time.ts';

export class SnapshotSenders {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #nodes: Pick<Nodes, 'restarts'>;
  #lastSentNs = Infinity;

  constructor(clock: Pick<Clock, 'now'>, nodes: Pick<Nodes, 'restarts'>) {
    this.#clock = clock;
    this.#nodes = nodes;
  }

  /** Also called when one is only due, because its receiver may crash before the event. */
  noteSnapshot(): void {
    this.#lastSentNs = this.#clock.now();
  }

  mayHaveSent(node: NodeId): boolean {
    const restarts = this.#nodes.restarts?.() ?? [];
    return !restarts.some((each) => each.node === node && each.launchedNs > this.#lastSentNs);
  }
}
