/**
 * Tracks which operations each client thread still needs in order to count as recovered. The run
 * retries until nothing is missing, and the checker reports what was still missing at the bound.
 *
 * Every kind of operation that worked before must succeed again for some client, and every client
 * needs a success or a normal error for each such kind. Requiring a success from every client would
 * be too strict: a replica refuses writes, and a failover changes which clients talk to a replica.
 */
import { type Entry, isClient } from '../../src/core/history/entry.ts';
import { isResponse } from './error-classes.ts';
import type { RecoveryBaseline } from './baseline.ts';
import { operationKindOf } from './kinds.ts';

interface ThreadProgress {
  /** Whether the system has responded to any of the thread's operations. */
  gotResponse: boolean;
  /** By kind: a success if there was one, otherwise the latest failure. */
  readonly results: Map<string, Entry>;
}

export class RecoveryProgress {
  readonly #baseline: RecoveryBaseline;
  readonly #threadCount: number;
  readonly #threads = new Map<number, ThreadProgress>();
  readonly #succeeded = new Set<string>();

  constructor(baseline: RecoveryBaseline, threads: number) {
    this.#baseline = baseline;
    this.#threadCount = threads;
  }

  /** Takes the entries of the phase `recover`, in order. */
  note(entry: Entry): void {
    if (!isClient(entry.process) || entry.type === 'invoke') return;
    // A client continues under a new process id after an unknown outcome. With n threads, thread t
    // runs as process t, then t + n, t + 2n and so on.
    const thread = entry.process % this.#threadCount;
    const progress = this.#threads.get(thread) ?? { gotResponse: false, results: new Map() };
    this.#threads.set(thread, progress);
    const kind = operationKindOf(entry);
    if (entry.type === 'ok') this.#succeeded.add(kind);
    if (progress.results.get(kind)?.type !== 'ok') progress.results.set(kind, entry);
    progress.gotResponse ||= isResponse(entry) || this.#baseline.isFollowerRefusal(entry);
  }

  /** Whether the kind has succeeded for any client. */
  hasSucceeded(kind: string): boolean {
    return this.#succeeded.has(kind);
  }

  gotResponse(thread: number): boolean {
    return this.#threads.get(thread)?.gotResponse === true;
  }

  get anyGotResponse(): boolean {
    return this.#threads.values().some(({ gotResponse }) => gotResponse);
  }

  /** Returns the thread's latest failure of each kind that has not recovered for it yet. */
  failuresOf(thread: number): readonly Entry[] {
    const results = [...(this.#threads.get(thread)?.results.values() ?? [])];
    if (!this.gotResponse(thread)) return results;
    // A failure is excused if its kind never worked, or if it is a normal error and the kind has
    // succeeded for another client.
    return results.filter((result) => {
      const kind = operationKindOf(result);
      if (result.type === 'ok' || !this.#baseline.hasWorked(kind)) return false;
      if (!this.hasSucceeded(kind)) return true;
      return !this.#baseline.isNormalFailure(result) && !this.#baseline.isFollowerRefusal(result);
    });
  }

  isRecovered(thread: number): boolean {
    return this.gotResponse(thread) && this.failuresOf(thread).length === 0;
  }
}
