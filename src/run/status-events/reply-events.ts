/** Turns the status replies of one group of replicas into events, also those outside the polls. */
import type { NodeId } from '../../core/model/ids.ts';
import type { StatusOutcome } from '../../core/seams/node.ts';
import { LeadershipEvents, type RecordEvent } from './leadership.ts';

export interface ReplicaGroup {
  readonly nodes: readonly NodeId[];
  /** They may restart without dsp's knowledge. */
  readonly isExternal: boolean;
  /** It follows a pattern that judges digests. */
  readonly comparesStates: boolean;
}

/** What is known about the current start of a node. */
interface NodeProgress {
  readonly process: object;
  lastReplyNs: number;
  mark: number;
  /** A request has failed, and no reply has reached `mark` again. */
  mayHaveRestarted: boolean;
}

export class ReplyEvents {
  readonly leadership: LeadershipEvents;
  readonly #group: ReplicaGroup;
  readonly #record: RecordEvent;
  readonly #progress = new Map<NodeId, NodeProgress>();

  constructor(group: ReplicaGroup, record: RecordEvent) {
    this.#group = group;
    this.#record = record;
    this.leadership = new LeadershipEvents(record);
  }

  note(reply: StatusOutcome): void {
    const { node, status, sentNs, receivedNs } = reply;
    const progress = this.#progressOf(reply);
    if (status === undefined) {
      progress.mayHaveRestarted = true;
      return;
    }
    // Of two requests that overlap, either may have been served first.
    if (sentNs < progress.lastReplyNs) return;
    progress.lastReplyNs = receivedNs;
    const { generation, hasGeneration, highWaterMark: mark } = status;
    const leader = this.#group.nodes.find((member) => member === status.leader);
    this.leadership.note(node, hasGeneration && { leader, generation }, sentNs, receivedNs);
    if (mark !== undefined && this.#moves(progress, mark))
      this.#record(node, { event: 'high-water-mark-moved', mark, generation }, sentNs);
  }

  #progressOf({ node, process }: StatusOutcome): NodeProgress {
    if (this.#progress.get(node)?.process !== process) {
      this.#progress.set(node, { process, lastReplyNs: 0, mark: 0, mayHaveRestarted: false });
      this.leadership.restarted(node);
    }
    return this.#progress.get(node)!;
  }

  /**
   * A mark may go back in a restart, which dsp does not see if the node's own script or supervisor
   * performs it. 0 is what a server reports while it has no log open.
   */
  #moves(progress: NodeProgress, mark: number): boolean {
    if (this.#group.isExternal || mark === 0) return false;
    if (mark < progress.mark && progress.mayHaveRestarted) return false;
    const hasMoved = mark !== progress.mark;
    progress.mark = mark;
    progress.mayHaveRestarted = false;
    return hasMoved;
  }
}
