/** The progress of a sweep's shards on one line. */
import { barText, timeText } from '../progress/bar.ts';
import type { ProgressSnapshot } from '../progress/snapshot.ts';
import { WorkShare } from '../progress/work-share.ts';

interface RunningShard {
  readonly share: WorkShare;
  step: string;
}

export class ShardsProgress {
  readonly #planned: number;
  readonly #clock: () => number;
  /** By label. Shards on other machines report only their end. */
  readonly #running = new Map<string, RunningShard>();
  #finished = 0;
  /** That of the slowest shard. It stands still until a new job has caught up. */
  #share = 0;
  #latest: string | undefined;

  /** `clock` has the seconds since the start. */
  constructor(planned: number, clock: () => number) {
    this.#planned = planned;
    this.#clock = clock;
  }

  noteStep(label: string, step: string, workLeft: number | undefined): void {
    const shard = this.#running.get(label) ?? { share: new WorkShare(), step: '' };
    this.#running.set(label, shard);
    shard.share.note(workLeft);
    const shares = Array.from(this.#running.values(), ({ share }) => share.value);
    this.#share = Math.max(this.#share, Math.min(...shares));
    if (shard.step !== step) this.#latest = `${label}: ${step}`;
    shard.step = step;
  }

  noteEnd(label: string): void {
    this.#finished += 1;
    this.#running.delete(label);
  }

  snapshot(): ProgressSnapshot {
    return {
      step: this.#latest ?? this.#countText(),
      elapsedSeconds: this.#clock(),
      hasSteps: true,
    };
  }

  /** A log has the step that has just begun, and a terminal those of all shards. */
  lineOf({ step, elapsedSeconds }: ProgressSnapshot, isLive: boolean): string {
    const shards = [...this.#running.values()];
    const time = timeText(elapsedSeconds);
    if (!isLive) return `${time} · ${step}`;
    if (shards.length === 0)
      return `${barText(Math.min(1, this.#finished / this.#planned))} ${time} · ${this.#countText()}`;
    const bar = barText(this.#share);
    return [`${bar} ${time}`, ...shards.map((shard) => shard.step)].join(' · ');
  }

  #countText(): string {
    // The number of jobs is not known in advance.
    if (this.#planned === 1) return this.#finished === 0 ? 'set-up' : 'merge';
    return `${this.#finished} of ${this.#planned} shards done`;
  }
}
