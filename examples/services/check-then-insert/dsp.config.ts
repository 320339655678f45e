import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const accounts = defineSystem({
  compose: 'compose.yaml',
  options,
  roles: { api: { environment }, migrate: { environment } },
});

const signups = defineWorkload({
  system: accounts,
  keys: 'fresh', // Only the first requests for an address can race.
  actions: {
    signup: ({ http, key }) => http.post('/users', { email: `${key}@example.org` }),
  },
  invariants: {
    'an address has one account': 'SELECT email FROM users GROUP BY email HAVING count(*) > 1',
  },
});

export default defineConfig({
  ...settings,
  systems: { accounts },
  workloads: { signups },
  system: 'accounts',
  workload: 'signups',
});
