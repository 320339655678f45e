/** The configuration of a `server.ts` with a `schema.sql`, whose requests come from a recording. */
import { defineConfig, defineSystem, postgres } from 'dsp-harness';
import { serviceRole } from './role.ts';

const app = defineSystem({
  roles: { db: postgres({ init: 'schema.sql' }), api: serviceRole('server.ts', ['db']) },
});

export const trafficConfig = defineConfig({ systems: { app }, system: 'app' });
