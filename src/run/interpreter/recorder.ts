/**
 * Creates the history's entries: numbers them without gaps, stamps them with a time that never goes
 * back, and passes them to the sink.
 */
import {
  type Entry,
  type EntryType,
  phaseProcess,
  type ProcessId,
} from '../../core/history/entry.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { Clock } from '../../core/time.ts';
import type { Writable } from '../../core/data/writable.ts';
import type { RecordedCompletion } from './performer.ts';

export class Recorder {
  readonly #clock: Clock;
  readonly #originNs: number;
  readonly #sink: (entry: Entry) => void;
  #index: number;
  #timeNs = 0;

  constructor(clock: Clock, originNs: number, sink: (entry: Entry) => void, firstIndex = 0) {
    this.#index = firstIndex;
    this.#clock = clock;
    this.#originNs = originNs;
    this.#sink = sink;
  }

  /** Time since the origin. */
  nowNs(): number {
    this.#timeNs = Math.max(this.#timeNs, this.#clock.now() - this.#originNs);
    return this.#timeNs;
  }

  /** Records an event of a process and returns the entry. Throws the sink's errors. */
  record(
    process: ProcessId,
    { f, key }: OperationSpec,
    type: EntryType,
    fields: EntryFields,
  ): Entry {
    const index = this.#index;
    const timeNs = this.nowNs();
    const { value, error, node, requests } = fields;
    // Written out instead of spread: this runs twice for every operation, and shows in its profile.
    const entry: Writable<Entry> =
      key === undefined
        ? { index, timeNs, process, type, f, value }
        : { index, timeNs, process, type, f, key, value };
    if (error !== undefined) entry.error = error;
    if (node !== undefined) entry.node = node;
    if (requests !== undefined && requests.length > 0) entry.requests = requests;
    this.#index += 1;
    this.#sink(entry);
    return entry;
  }

  /**
   * Records a mark that belongs to no process: the beginning of a phase, or an event outside of all
   * operations.
   */
  mark(name: string, value: unknown): void {
    this.record(phaseProcess, { f: name, value }, 'info', {
      value,
      error: undefined,
      node: undefined,
    });
  }
}

type EntryFields = Pick<RecordedCompletion, 'value' | 'error' | 'node' | 'requests'>;
