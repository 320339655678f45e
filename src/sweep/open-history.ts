/** Holds back the mark `done`, so that trials after the final reads can add their results. */
import { fields } from '../core/data/fields.ts';
import { phaseProcess, type Entry } from '../core/history/entry.ts';
import type { LiveRun } from '../run/live-run-input.ts';
import { problemIn } from '../run/sweeps/violations.ts';

export class OpenHistory {
  loadNs: number | undefined;
  hasProblem = false;
  hasSettled = false;
  hasHandedOver = false;
  readonly #append: LiveRun['record'];
  /** `done`, and the marks of the cluster's stop, if there are any. */
  readonly #held: Entry[] = [];
  #added = 0;

  constructor(append: LiveRun['record']) {
    this.#append = append;
  }

  get isAtEnd(): boolean {
    return this.#held.length > 0;
  }

  record(entry: Entry): void {
    const mark = entry.process === phaseProcess ? entry.f : undefined;
    if (mark === 'load') this.loadNs = entry.timeNs;
    if (mark === 'sweep-handover') this.hasHandedOver = true;
    if (mark === 'final-reads') this.hasSettled = true;
    if (problemIn(entry) !== undefined) this.hasProblem = true;
    if (mark === 'done' || this.isAtEnd) this.#held.push(entry);
    else this.#append(entry);
  }

  /** It gets the time of `done`, so that no checker sees a period without progress. */
  note(name: string, value: unknown): void {
    const done = this.#held[0]!;
    this.#append({ ...done, index: done.index + this.#added, f: name, value });
    this.#added += 1;
  }

  complete(interrupted: boolean): void {
    for (const entry of this.#held) {
      const value =
        interrupted && entry.f === 'done' ? { ...fields(entry.value), interrupted } : entry.value;
      this.#append({ ...entry, index: entry.index + this.#added, value });
    }
  }
}
