/** Reconstructs the nodes' logs on disk from their trace events, for the clue finders. */
import type { Traced } from '../../../src/core/model/trace.ts';

export const logChanges = [
  'log-opened',
  'entry-appended',
  'suffix-cut',
  'snapshot-installed',
] as const;

export interface LogEnd {
  readonly index: number;
  /** Undefined if the entry was not traced, as after a crash between its write and its event. */
  readonly generation: number | undefined;
}

export class TracedLogs {
  /** By node, the index of its last entry. */
  readonly #ends = new Map<string, number>();
  /** By node and index, the entry's generation. Values past the log's end are stale and ignored. */
  readonly #generations = new Map<string, Map<number, number>>();

  /** Updates the node's log. Ignores events that are not in `logChanges`. */
  note(event: Traced): void {
    const { node } = event;
    if (event.event === 'suffix-cut') this.#ends.set(node, event.index - 1);
    else if (event.event === 'log-opened') {
      // The log is longer than traced, so any generation recorded for its last index is stale.
      if (event.last > this.endOf(node).index) this.#generations.get(node)?.delete(event.last);
      this.#ends.set(node, event.last);
    } else if (event.event === 'entry-appended' || event.event === 'snapshot-installed') {
      // A snapshot that the log agrees with does not remove the later entries.
      if (this.generationAt(node, event.index) === event.generation) return;
      const generations = this.#generations.get(node) ?? new Map<number, number>();
      this.#generations.set(node, generations.set(event.index, event.generation));
      this.#ends.set(node, event.index);
    }
  }

  endOf(node: string): LogEnd {
    const index = this.#ends.get(node) ?? 0;
    return { index, generation: index === 0 ? 0 : this.generationAt(node, index) };
  }

  generationAt(node: string, index: number): number | undefined {
    return index > (this.#ends.get(node) ?? 0)
      ? undefined
      : this.#generations.get(node)?.get(index);
  }
}
