import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const clinic = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const doctors = ['ann', 'bob', 'eve'];

const shifts = defineWorkload({
  system: clinic,
  keys: 'fresh', // Requests race only while a shift has a doctor to spare.
  prepare: ({ http, key }) => http.put(`/shifts/${key}`, { doctors }),
  actions: {
    leave: ({ http, key, random }) =>
      http.post(`/shifts/${key}/absences`, { doctor: random.pick(doctors) }),
  },
  invariants: {
    'every shift has two doctors on call': `SELECT shift FROM duties
      GROUP BY shift HAVING count(*) FILTER (WHERE on_call) < 2`,
  },
});

export default defineConfig({
  ...settings,
  systems: { clinic },
  workloads: { shifts },
  system: 'clinic',
  workload: 'shifts',
});
