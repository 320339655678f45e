/**
 * Ends the waits of a cluster's sweep whose outcome is known, or for which no time is left. In a
 * simulation they cost nothing, and a recorded one must replay unchanged.
 */
import { runningNodes } from '../../../nemeses/leader.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { problemIn } from '../../run/sweeps/violations.ts';
import type { StepControls } from '../controls.ts';

/** The step that runs at the time limit may take this much longer. */
const overtimeSeconds = 15;

export class EarlyEnds {
  readonly #run: ActiveRun;
  readonly #overdue = new AbortController();
  #hasCrashed = false;

  constructor(run: ActiveRun) {
    this.#run = run;
  }

  /** Call it when the load begins, and dispose of the result when it ends. */
  watchTime(): Disposable | undefined {
    const { resolved, cluster, isVirtual } = this.#run;
    const { timeLimitSeconds } = resolved.sweep!;
    if (isVirtual || timeLimitSeconds === undefined) return undefined;
    const delayNs = (timeLimitSeconds + overtimeSeconds) * nsPerSecond;
    return { [Symbol.dispose]: cluster.clock.after(delayNs, () => this.#overdue.abort()) };
  }

  /** Aborts when the current step must be cut off. */
  get overdue(): AbortSignal {
    return this.#overdue.signal;
  }

  /** A node that has crashed stays down and fails the step, whatever its script waits for. */
  watchCrashes(controls: StepControls): void {
    if (this.#run.isVirtual) return;
    this.#run.listeners.add((entry) => {
      if (problemIn(entry) !== 'crash') return;
      this.#hasCrashed = true;
      controls.abandonScripts('a node has crashed');
    });
  }

  /**
   * Moves the clients of nodes that stay down after their crash to the others. Resolves with false
   * if there are no others.
   */
  async prepareRecovery(): Promise<boolean> {
    if (!this.#hasCrashed) return true;
    const { plan, cluster, clients, exits } = this.#run;
    const running = await runningNodes(cluster.nodes);
    const isLost = (node: NodeId): boolean =>
      !running.includes(node) && exits.some((exit) => exit.node === node);
    const survivors = clientNodes(cluster.topology).filter((node) => !isLost(node));
    if (survivors.length === 0) return false;
    const { placement } = clients;
    for (let thread = 0; placement.mayMove && thread < plan.concurrency; thread++)
      if (isLost(placement.nodeOf(thread)))
        placement.move(thread, survivors[thread % survivors.length]!);
    return true;
  }
}
