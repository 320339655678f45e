/**
 * Decides which node each client thread uses. Thread t begins at its home, node t modulo the number
 * of nodes. A node that refuses it for not being the leader sends it on to the next one.
 *
 * That alone gathers all clients at the leader. If the leader is then cut off, they all wait there,
 * its successor gets no write, and no read can be stale. So during a fault:
 *
 * - A thread that needs the leader also moves on when its node does not respond.
 * - If the fault may leave two leaders, each node keeps two threads, whatever it replies. These
 *   anchors are the first and the last threads, which most workloads use to write and to read.
 *
 * Where no node ever refuses a client, every thread stays at home.
 */
import { isResponse } from '../../../checkers/availability/error-classes.ts';
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import { type Entry, isClient, isNemesis, type ProcessId } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';

/**
 * An anchor leaves after this many refusals without an accepted write anywhere, which takes about
 * three seconds. It may be the workload's only writer.
 */
const anchorRefusalsMax = 20;

export interface PlacementOptions {
  readonly nodes: readonly NodeId[];
  readonly threads: number;
  /** Whether a working session may be replaced, because it holds nothing such as a lock. */
  readonly mayMove: boolean;
  /** The nemeses whose faults may leave two nodes that both act as the leader. */
  readonly dividing: ReadonlySet<ProcessId>;
}

export class ClientPlacement {
  readonly #options: PlacementOptions;
  /** The threads that have left their home, or have returned to it. */
  readonly #nodes = new Map<number, NodeId>();
  readonly #refusedThreads = new Set<number>();
  readonly #refusalsSinceWrite = new Map<number, number>();
  readonly #movedThreads = new Set<number>();
  readonly #activeFaults = new Set<ProcessId>();
  #lastWriteAt: NodeId | undefined;

  constructor(options: PlacementOptions) {
    this.#options = options;
  }

  get mayMove(): boolean {
    return this.#options.mayMove;
  }

  nodeOf(thread: number): NodeId {
    return this.#nodes.get(thread) ?? this.#homeOf(thread);
  }

  /** The node that accepted the latest write, if other nodes refuse clients. */
  presumedLeader(): NodeId | undefined {
    return this.#refusedThreads.size > 0 ? this.#lastWriteAt : undefined;
  }

  /** Reports that the thread's node has refused it for not being the leader. */
  refused(thread: number): void {
    const refusals = (this.#refusalsSinceWrite.get(thread) ?? 0) + 1;
    this.#refusalsSinceWrite.set(thread, refusals);
    this.#refusedThreads.add(thread);
    const stays = this.#isAnchored(thread) && refusals <= anchorRefusalsMax;
    this.#nodes.set(thread, stays ? this.#homeOf(thread) : this.#nextOf(thread));
  }

  move(thread: number, node: NodeId): void {
    if (node === this.nodeOf(thread)) return;
    this.#nodes.set(thread, node);
    this.#movedThreads.add(thread);
  }

  /** Gives the threads of all other nodes new sessions, so that drivers find the leader anew. */
  reconnectExcept(node: NodeId): void {
    if (!this.mayMove) return;
    for (let thread = 0; thread < this.#options.threads; thread++)
      if (this.nodeOf(thread) !== node) this.#movedThreads.add(thread);
  }

  /**
   * True once after each `move`. The thread must continue as a new process, because another node
   * need not show what the old session has seen.
   */
  takeMove(thread: number): boolean {
    return this.#movedThreads.delete(thread);
  }

  /** Takes the entries of the history, in order. */
  note(entry: Entry): void {
    if (isNemesis(entry.process)) this.#noteFault(entry);
    else if (isClient(entry.process) && entry.type !== 'invoke' && this.#refusedThreads.size > 0)
      this.#noteCompletion(entry, entry.process % this.#options.threads);
  }

  #noteFault({ process, type, f }: Entry): void {
    const hasEnded = f === 'start' ? type === 'fail' : type !== 'invoke';
    if (hasEnded) this.#activeFaults.delete(process);
    if (f !== 'start' || type !== 'invoke') return;
    this.#activeFaults.add(process);
    if (!this.mayMove) return;
    // They leave before the fault takes effect, or their next request would hang at the leader.
    for (const thread of this.#nodes.keys())
      if (this.#isAnchored(thread)) this.move(thread, this.#homeOf(thread));
  }

  #noteCompletion(entry: Entry, thread: number): void {
    const isWrite = !isRead(operationKindOf(entry));
    if (entry.type === 'ok' && isWrite) {
      this.#lastWriteAt = entry.node;
      this.#refusalsSinceWrite.clear();
    }
    if (this.#activeFaults.size === 0 || isResponse(entry) || entry.error === 'not-leader') return;
    // A reader that was never refused stays, to see what its node serves when it is back.
    if (!isWrite && !this.#refusedThreads.has(thread) && this.#hasThreadsToSpare()) return;
    this.#refusalsSinceWrite.delete(thread);
    this.move(thread, this.#isAnchored(thread) ? this.#homeOf(thread) : this.#nextOf(thread));
  }

  /** With fewer than two threads for each node, the leader may need every one of them. */
  #hasThreadsToSpare(): boolean {
    return this.#options.threads >= 2 * this.#options.nodes.length;
  }

  #isAnchored(thread: number): boolean {
    const { nodes, threads, dividing } = this.#options;
    if (!this.#hasThreadsToSpare() || this.#activeFaults.isDisjointFrom(dividing)) return false;
    return thread < nodes.length || thread >= threads - nodes.length;
  }

  #homeOf(thread: number): NodeId {
    const { nodes } = this.#options;
    return nodes[thread % nodes.length]!;
  }

  #nextOf(thread: number): NodeId {
    const { nodes } = this.#options;
    return nodes[(nodes.indexOf(this.nodeOf(thread)) + 1) % nodes.length]!;
  }
}
