/** The progress of a sweep's shards on one line. */
import type { ProgressSnapshot } from '../progress/snapshot.ts';

export interface ShardsProgress extends ProgressSnapshot {
  readonly finished: number;
  readonly planned: number;
  /** The current step of each shard that runs on this machine. */
  readonly steps: readonly string[];
}

/** `42 s · 1 of 3 shards done · kill:all (4/20) · storm:all (18/19)`. */
export const shardsLine = (_: ShardsProgress | undefined, now: ShardsProgress): string =>
  [
    `${Math.round(now.elapsedSeconds)} s`,
    `${now.finished} of ${now.planned} shards done`,
    ...now.steps,
  ].join(' · ');
