// The catalog with what dsp needs to see its cache: a product that has a price, an action that
// reads it, and the declaration that an hour of stale prices is not acceptable.

import { defineConfig, defineWorkload } from 'dsp-harness';
import { app } from './dsp.config.ts';
import { catalog } from './services/catalog.ts';

const traffic = defineWorkload({
  system: app,
  prepare: ({ http, key }) => http.put(`/products/${key}/price`, { amountCents: 7 }),
  actions: { ...catalog.actions, showPrice: ({ http, key }) => http.get(`/products/${key}/price`) },
  effects: { cache: 'required' },
});

export default defineConfig({
  systems: { app },
  workloads: { traffic },
  system: 'app',
  workload: 'traffic',
});
