import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const rooms = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const bookings = defineWorkload({
  system: rooms,
  keys: 'fresh', // Requests race only while a room is free.
  actions: {
    book: ({ http, key, id }) => {
      const from = 9 + (id % 8);
      return http.post(`/rooms/${key}/bookings`, { from, to: from + 3 });
    },
  },
  invariants: {
    'bookings of a room do not overlap': `SELECT DISTINCT a.room FROM bookings a JOIN bookings b
      ON a.room = b.room AND a.id < b.id AND a.hours && b.hours`,
  },
});

export default defineConfig({
  ...settings,
  systems: { rooms },
  workloads: { bookings },
  system: 'rooms',
  workload: 'bookings',
});
