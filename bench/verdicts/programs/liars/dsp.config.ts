/** `PROMISES` declares what the store promises, as JSON. */
import { defineConfig, type Promises } from 'dsp-harness';
import { store } from './system.ts';

const promises = JSON.parse(process.env['PROMISES'] ?? '{}') as Promises;

export default defineConfig({
  systems: { store: { ...store, promises } },
  system: 'store',
  nodes: 3,
  rate: 40,
});
