// Ten correct services that follow common industry practice. SERVICE selects one, and BUG=1 turns
// on its planted bug. The workloads deliberately have no checks.

import { defineConfig, defineSystem, defineWorkload, mail, postgres, redis } from 'dsp-harness';
import { declarations } from './declarations.ts';
import { service, serviceName } from './registry.ts';

const node = process.execPath;
const environment = {
  SERVICE: serviceName,
  BUG: process.env.BUG ?? '0',
  DATABASE_URL: 'postgres://postgres@db/postgres',
};
const provider = {
  command: [node, 'provider.ts'],
  ports: { client: 4000 },
  faults: 'links' as const,
};

export const app = defineSystem({
  roles: {
    db: postgres(),
    ...(service.uses.includes('cache') && { cache: redis() }),
    ...(service.uses.includes('mail') && { mail: mail({ port: 1025 }) }),
    ...(service.uses.includes('provider') && { provider }),
    migrate: { command: [node, 'migrate.ts'], environment, dependsOn: ['db'], job: true },
    api: {
      command: [node, 'server.ts'],
      environment,
      dependsOn: ['db', 'migrate', ...service.uses],
      ports: { client: 3000 },
    },
  },
});

const traffic = defineWorkload({ system: app, actions: service.actions });

export default defineConfig({
  systems: { app },
  workloads: { traffic },
  system: 'app',
  workload: 'traffic',
  effects: declarations[serviceName] ?? {},
});
