/**
 * Judges progress during a fault. If the system has promised to serve without the nodes that are
 * away, the fault lasts until a write is accepted. Commands choose their own nodes, so the system
 * is blamed only while every node that owes service keeps refusing them.
 */
import { ServiceDuty } from '../../../checkers/availability/owed-service.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { shortened } from '../../core/text/visible-text.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { progressLimitsOf } from '../../run/promises/progress-limits.ts';
import type { Judging } from './recovery.ts';

/** A period must be long enough for a run to give up on a node that is away. */
const periodSecondsMin = 5;

export class OwedWrites {
  readonly #run: ActiveRun;
  /** The entries of nemeses and phases. */
  readonly #marks: Entry[] = [];

  /** Must be made before the load begins. */
  constructor(run: ActiveRun) {
    this.#run = run;
    run.listeners.add((entry) => {
      if (!isClient(entry.process)) this.#marks.push(entry);
    });
  }

  /** Resolves when healing may begin. */
  async outlast({ session, state, problems, baseline }: Judging): Promise<void> {
    const { controls, load, host } = session;
    const { cluster, plan } = this.#run;
    const duty = new ServiceDuty(this.#marks, cluster.topology.nodes, progressLimitsOf(plan));
    const owed = duty.at(this.#marks.at(-1)!.timeNs);
    if (!owed || owed.away.length === 0 || !baseline.progress.showsAcceptedWrites) return;
    const servers = session.nodes.filter((node) => owed.servers.includes(node));
    const periodSeconds = periodSecondsMin + 2 * baseline.longestRunSeconds;
    const isOver = (): boolean => host.requests.writes.hasDurableWrite || state.mustStop();
    const seconds = controls.stopwatch();
    const lateRefusers = new Set<NodeId>();
    for (;;) {
      const { results, writes, replies } = await session.measure(() =>
        load.collect(() => controls.lastUntil(isOver, periodSeconds)),
      );
      const refusers = servers.filter((node) => replies.refusals.has(node));
      if (writes.hasDurableWrite || state.mustStop() || refusers.length === 0) return;
      // Any node refuses during an election.
      if (seconds() > owed.limitSeconds / 2) for (const node of refusers) lateRefusers.add(node);
      if (seconds() < owed.limitSeconds) continue;
      const last = results.at(-1);
      if (last === undefined || lateRefusers.size < servers.length) return;
      const refusal = shortened(replies.refusals.get(refusers[0]!)!, 100);
      const situation = `${owed.nodes.join(' ')} were up and connected`;
      const predicate = `had no write accepted for ${Math.round(seconds())} s, though ${situation}: ${refusal}`;
      controls.record.isFinal = true;
      return problems.report('requests-refused', last, predicate);
    }
  }
}
