/**
 * Traces the times that a clock gives and has received. The check is outside the clock, so a clock
 * that goes back cannot hide it.
 */
import { withMembers } from '../../../src/core/data/with-members.ts';
import type { Env } from '../../sdk/env.ts';
import type { LamportClock } from './lamport-clock.ts';

export function tracedClock(env: Pick<Env, 'trace'>, clock: LamportClock): LamportClock {
  let received = 0;
  return withMembers(clock, {
    tick() {
      const time = clock.tick();
      env.trace('time-given', { time, received });
      return time;
    },
    async receive(time) {
      await clock.receive(time);
      received = Math.max(received, time);
    },
  });
}
