/** Passes the outcomes of status requests on to listeners, with the process that they came from. */
import type { NodeId } from '../core/model/ids.ts';
import type { NodeStatus, StatusOutcome } from '../core/seams/system.ts';
import type { Clock } from '../core/time.ts';
import type { RunningNode } from './running-node.ts';

type Process = Pick<RunningNode, 'ended'>;

export class StatusReplies {
  readonly #clock: Clock;
  readonly #listeners: ((reply: StatusOutcome) => void)[] = [];
  /** The process of each node that was asked last. */
  readonly #latest = new Map<NodeId, Process>();
  readonly #ended = new WeakSet<Process>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  listen(listener: (reply: StatusOutcome) => void): void {
    this.#listeners.push(listener);
  }

  /** Called before a request is sent. Returns the function for its outcome, if anyone listens. */
  begin(node: NodeId, process: Process): ((status: NodeStatus | undefined) => void) | undefined {
    if (this.#listeners.length === 0) return undefined;
    if (this.#latest.get(node) !== process) {
      this.#latest.set(node, process);
      void process.ended.then(() => this.#ended.add(process));
    }
    const sentNs = this.#clock.now();
    return (status) => {
      // The next process has the same address, so the reply may be from either.
      if (this.#ended.has(process) || this.#latest.get(node) !== process) return;
      const reply = { node, process, status, sentNs, receivedNs: this.#clock.now() };
      for (const listener of this.#listeners) listener(reply);
    };
  }
}
