/** Wrong on purpose: hybrid clocks with one classic bug each. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import type { Env } from '../../sdk/env.ts';
import {
  hostTime,
  hybridClock,
  openHybridClock,
  timesPerMs,
  type OpenHybridClock,
  type ReceiveClientTime,
} from './hybrid-clock.ts';

export const hybridClockBugs = {
  'raw-system-clock': {
    mistake: "gives events the host's time, even if it gave or received a later one before",
    shows: { under: ['clock'], as: ['timestamp-before-cause', 'times-follow-causes'] },
    part: (env) =>
      Promise.resolve({
        get now() {
          return hostTime(env);
        },
        tick: () => hostTime(env),
        receive: () => Promise.resolve(),
      }),
  },
  'reset-on-restart': {
    mistake: "restarts from the host's time, although it has given later ones",
    shows: { under: ['clock+kill'], as: ['timestamp-before-cause', 'times-follow-causes'] },
    part: (env) => hybridClock(env, 0, () => Promise.resolve()),
  },
  'logical-not-reset': {
    mistake: "keeps counting when the host's time advances, instead of starting again",
    shows: { under: ['partition', 'kill'], as: ['times-come-from-dates'] },
    part: (env, reservedMs) => {
      let count = 0;
      const wallNow = () => (env.wallNow() + ++count / timesPerMs) as ReturnType<Env['wallNow']>;
      return openHybridClock({ files: env.files, wallNow }, reservedMs);
    },
  },
} satisfies PlantedBugs<OpenHybridClock>;

/** Wrong ways to handle a time that a client sends. */
export const clientTimeBugs = {
  'accept-any-future': {
    mistake: 'accepts any time from a client, however far ahead',
    shows: { under: ['partition', 'kill'], as: ['times-come-from-dates'], workload: 'snapshot' },
    async part(clock, time) {
      await clock.receive(time);
      return true;
    },
  },
} satisfies PlantedBugs<ReceiveClientTime>;
