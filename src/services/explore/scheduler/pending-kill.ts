/** Kills and restarts a node as soon as the relay holds the statement that a trial names. */
import type { NodeId } from '../../../core/model/ids.ts';
import type { StatementScheduler } from '../../../core/seams/statement-scheduler.ts';

/** Calls `onKilled` between the two. Resolves, once the node is ready, to whether it has a port. */
export type KillAndRestart = (node: NodeId, onKilled: () => Promise<void>) => Promise<boolean>;

/** The longest wait in one call to the relay, and so the delay of `cancel`. */
const callMsMax = 50;

export class PendingKill {
  #isCancelled = false;
  #hasStarted = false;
  readonly #done: Promise<void>;

  constructor(relay: StatementScheduler, killAndRestart: KillAndRestart, signal: AbortSignal) {
    this.#done = this.#run(relay, killAndRestart, signal);
    // The error is thrown by the methods below, unless the run is interrupted first.
    this.#done.catch(() => {});
  }

  /** Resolves to false at once if no node has been killed so far. */
  async awaitRestart(): Promise<boolean> {
    if (this.#hasStarted) await this.#done;
    return this.#hasStarted;
  }

  /** Stops waiting for the statement. A node that has been killed is restarted first. */
  cancel(): Promise<void> {
    this.#isCancelled = true;
    return this.#done;
  }

  async #run(
    relay: StatementScheduler,
    killAndRestart: KillAndRestart,
    signal: AbortSignal,
  ): Promise<void> {
    while (!this.#isCancelled && !signal.aborted) {
      const node = await relay.awaitHold(callMsMax);
      if (node === null) continue;
      this.#hasStarted = true;
      let hasPort = true;
      try {
        hasPort = await killAndRestart(node, () => relay.killed());
      } finally {
        await relay.restarted(hasPort);
      }
      return;
    }
  }
}
