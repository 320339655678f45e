/**
 * `BUG` is `keeps-leading`, `no-fence`, `never-returns` or `never-releases`. `FLUSH_MS` buffers the
 * workers' log. With `QUIET`, that has neither generations nor acts.
 */
import { defineConfig, defineSystem, defineWorkload, type RoleDefinition } from 'dsp-harness';

const role = (name: string): RoleDefinition => ({
  command: ['node', `${import.meta.dirname}/${name}.ts`],
  environment: ({ listenHost }) => ({
    HOST: listenHost,
    BUG: process.env['BUG'] ?? '',
    FLUSH_MS: process.env['FLUSH_MS'] ?? '',
    QUIET: process.env['QUIET'] ?? '',
  }),
  ports: { client: 8080 },
});

const billing = defineSystem({
  roles: {
    // Both keep their state in memory.
    locks: { ...role('locks'), faults: 'links' },
    ledger: { ...role('ledger'), faults: 'links' },
    worker: {
      ...role('worker'),
      count: 2,
      dependsOn: ['locks', 'ledger'],
      patterns: ['lease'],
      events: {
        'lock-acquired': { log: /got lease ?(?<generation>\d+)?/ },
        ...(!process.env['QUIET'] && { 'lock-used': { log: 'billing starts' } }),
        'lock-released': { log: 'lost lease' },
      },
    },
  },
  clients: 'worker',
});

const orders = defineWorkload({
  system: billing,
  actions: { order: ({ http, id }) => http.post('/', { id }) },
  once: {
    async order({ nodes }) {
      const { host, port } = nodes['ledger']!;
      return (await (await fetch(`http://${host}:${port}/`)).json()) as number[];
    },
  },
});

/** Checks nothing, so that only the workers' lines can show a bug. */
const unchecked = defineWorkload({
  system: billing,
  actions: { health: ({ http }) => http.post('/', {}) },
});

export default defineConfig({
  systems: { billing },
  workloads: { orders, unchecked },
  system: 'billing',
  workload: 'orders',
});
