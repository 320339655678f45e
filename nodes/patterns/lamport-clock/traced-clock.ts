/**
 * Wraps a Lamport clock, and traces each time that it gives together with the highest time that it
 * has received. The wrapper tracks that itself, so that a faulty clock cannot hide a step back.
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
