/**
 * Wraps a `ClockBoundWait`, and traces at the end of each wait how much time was still left. The
 * wrapper computes that itself, so that a planted bug that waits too little cannot hide it.
 */
import type { Env } from '../../sdk/env.ts';
import { leftMsOf, type ClockBoundWait, type ClockBoundWaitOptions } from './clock-bound-wait.ts';

export function tracedWaits(
  env: Pick<Env, 'trace'>,
  { uncertain, errorMsMax }: Pick<ClockBoundWaitOptions, 'uncertain' | 'errorMsMax'>,
  waits: ClockBoundWait,
): ClockBoundWait {
  /** Wraps the callback `then` of a wait for `time`. `of` is `commit` or `read`. */
  const traced = (of: string, time: number, then: () => void) => (): void => {
    const interval = uncertain.interval();
    const leftMs = interval === undefined ? 0 : leftMsOf(time, interval, errorMsMax);
    if (leftMs > 0) env.trace('wait-cut-short', { of });
    env.trace('time-told', { time, leftMs });
    then();
  };
  return {
    begin: () => waits.begin(),
    beforeCommit: (time, then) => waits.beforeCommit(time, traced('commit', time, then)),
    beforeRead: (time, then) => waits.beforeRead(time, traced('read', time, then)),
  };
}
