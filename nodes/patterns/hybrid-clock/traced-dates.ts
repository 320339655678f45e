/** Traces the host's date with each time that a clock gives. The check is outside the clock. */
import { withMembers } from '../../../src/core/data/with-members.ts';
import type { Env } from '../../sdk/env.ts';
import { hostTime, type HybridClock } from './hybrid-clock.ts';

export function tracedDates(env: Pick<Env, 'trace' | 'wallNow'>, clock: HybridClock): HybridClock {
  env.trace('dated-time-given', { time: clock.now, date: clock.now });
  return withMembers(clock, {
    tick() {
      const before = hostTime(env);
      const time = clock.tick();
      // The clock read the date between these two readings, and the date may jump back.
      env.trace('dated-time-given', { time, date: Math.max(before, hostTime(env)) });
      return time;
    },
  });
}
