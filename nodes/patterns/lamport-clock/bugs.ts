/** Wrong on purpose: Lamport clocks with one classic bug each. */
import { withMembers } from '../../../src/core/data/with-members.ts';
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { lamportClock, openLamportClock, type OpenLamportClock } from './lamport-clock.ts';

export const lamportClockBugs = {
  'no-max-on-receive': {
    mistake: 'counts only its own events, and ignores the times in messages',
    shows: {
      under: ['partition', 'kill'],
      as: ['timestamp-before-cause', 'times-follow-causes'],
    },
    part: async (env) => {
      const clock = await openLamportClock(env);
      return withMembers(clock, { receive: () => Promise.resolve() });
    },
  },
  'reset-on-restart': {
    mistake: 'counts from 0 again when the node restarts',
    shows: { under: ['kill', 'power-loss'], as: ['times-follow-causes'] },
    part: () => lamportClock(0, () => Promise.resolve()),
  },
} satisfies PlantedBugs<OpenLamportClock>;
