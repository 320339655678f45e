/**
 * Ends an exploration at its `--time-limit`, whatever it is doing. The deadline aborts the run's
 * signal as Ctrl-C does, so it reaches every wait, from the start of the cluster on.
 */
import { type Entry, phaseProcess } from '../../../core/history/entry.ts';
import type { ExploreMarks } from '../../../core/model/explore.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { TimeLimitReached } from '../../../core/model/time-limit.ts';
import { clockMs, hostClock, nsPerMs } from '../../../core/time.ts';
import type { Deadline } from '../../../run/modes/deadline.ts';

/** The time for stopping the cluster and judging: this share of the limit, up to `msMax`. */
const judging = { share: 0.05, msMax: 4000 };

/** Undefined unless the exploration has a time limit. */
export function startDeadline({ explore }: Plan): Deadline | undefined {
  const seconds = explore?.timeLimitSeconds;
  if (seconds === undefined) return undefined;
  const ms = 1000 * seconds - Math.min(judging.share * 1000 * seconds, judging.msMax);
  const controller = new AbortController();
  // Node.js runs a longer timer at once.
  const delayMs = Math.min(ms, 2 ** 31 - 1);
  const cancel = hostClock.after(delayMs * nsPerMs, () =>
    controller.abort(new TimeLimitReached(seconds)),
  );
  return {
    atMs: clockMs(hostClock) + ms,
    signal: controller.signal,
    historyWithoutCluster,
    [Symbol.dispose]: cancel,
  };
}

/** `step` is like `during the set-up`. */
export const outOfTimeIn = (
  step: string,
  { message }: TimeLimitReached,
): ExploreMarks['explore-doubt'] => ({
  type: 'out-of-time',
  why: `${message} ${step}`,
});

function historyWithoutCluster(reason: TimeLimitReached, timeNs: number): Entry[] {
  const marks = [
    ['explore-doubt', outOfTimeIn('before the cluster was ready', reason)],
    ['done', { interrupted: false }],
  ] as const;
  return marks.map(([f, value], index) => ({
    index,
    timeNs,
    process: phaseProcess,
    type: 'info',
    f,
    value,
  }));
}
