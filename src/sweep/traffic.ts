/** Counts what clients have sent and had accepted, so that a step can wait for its condition. */
import { isRead, operationKindOf } from '../../checkers/availability/kinds.ts';
import { type Entry, isClient } from '../core/history/entry.ts';
import type { NodeId } from '../core/model/ids.ts';

/** The operations that began after one moment. It keeps counting until the step ends. */
export class TrafficWindow {
  readonly requestsAt = new Map<NodeId, number>();
  readonly readsAt = new Map<NodeId, number>();
  readonly writesAt = new Map<NodeId, number>();
  readonly acceptedWritesAt = new Map<NodeId, number>();

  writesAcceptedElsewhere(excluded: readonly NodeId[]): number {
    return this.acceptedWritesAt
      .entries()
      .reduce((sum, [node, count]) => (excluded.includes(node) ? sum : sum + count), 0);
  }
}

export class ClientTraffic {
  /** The accepted writes of the whole sweep. */
  writes = 0;
  /** The same for all operations that have ended, and for those that succeeded. */
  completions = 0;
  successes = 0;
  hasReads = false;
  hasSentWrites = false;
  readonly #nodeOf: (process: number) => NodeId;
  #windows: readonly TrafficWindow[] = [];
  /** For each open operation, the windows that were open when it began. */
  readonly #open = new Map<number, readonly TrafficWindow[]>();
  /** The node of each open write. */
  readonly #writing = new Map<number, NodeId>();

  /** `nodeOf` locates a process that has no session yet. */
  constructor(nodeOf: (process: number) => NodeId) {
    this.#nodeOf = nodeOf;
  }

  get hasOpenWrites(): boolean {
    return this.#writing.size > 0;
  }

  /** Counts the writes of the window that still wait for the node's response. */
  openWritesAt(node: NodeId, window: TrafficWindow): number {
    return [...this.#writing].filter(
      ([process, at]) => at === node && this.#open.get(process)!.includes(window),
    ).length;
  }

  /** Returns a function that says whether all operations that are open now have ended. */
  watchOpen(): () => boolean {
    const later = this.fromNow();
    return () => this.#open.values().every((windows) => windows.includes(later));
  }

  fromNow(): TrafficWindow {
    const window = new TrafficWindow();
    this.#windows = [...this.#windows, window];
    return window;
  }

  closeWindows(): void {
    this.#windows = [];
  }

  note(entry: Entry): void {
    const { process, type } = entry;
    if (!isClient(process)) return;
    const node = entry.node ?? this.#nodeOf(process);
    const isWrite = !isRead(operationKindOf(entry));
    if (type === 'invoke') return this.#noteRequest(process, node, isWrite);
    this.completions += 1;
    if (type === 'ok') this.successes += 1;
    if (type === 'ok' && isWrite) this.writes += 1;
    if (type === 'ok' && this.#writing.has(process)) {
      for (const window of this.#open.get(process) ?? []) increment(window.acceptedWritesAt, node);
    }
    this.#open.delete(process);
    this.#writing.delete(process);
  }

  #noteRequest(process: number, node: NodeId, isWrite: boolean): void {
    this.#open.set(process, this.#windows);
    this.hasSentWrites ||= isWrite;
    if (isWrite) this.#writing.set(process, node);
    else this.hasReads = true;
    for (const window of this.#windows) {
      increment(window.requestsAt, node);
      increment(isWrite ? window.writesAt : window.readsAt, node);
    }
  }
}

function increment(counts: Map<NodeId, number>, node: NodeId): void {
  counts.set(node, (counts.get(node) ?? 0) + 1);
}
