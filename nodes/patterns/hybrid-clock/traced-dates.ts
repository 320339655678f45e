/**
 * Wraps a hybrid clock, and traces each time that it gives together with the host's date (its wall
 * clock). The wrapper reads the date itself, so that a planted bug cannot hide a wrong time.
 */
import { withMembers } from '../../../src/core/data/with-members.ts';
import type { Env } from '../../sdk/env.ts';
import { hostTime, type HybridClock } from './hybrid-clock.ts';

export function tracedDates(env: Pick<Env, 'trace' | 'wallNow'>, clock: HybridClock): HybridClock {
  // The starting time may come from the limit on disk, so it counts as a date itself.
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
