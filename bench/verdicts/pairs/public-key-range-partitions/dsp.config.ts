/** A store of key ranges that prints each split as a JSON line. */
import { defineConfig, defineSystem, type Value } from 'dsp-harness';
import { call } from '../../programs/shared/client.ts';

const ranges = defineSystem({
  command: ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: process.env['BUG'] ?? '',
  }),
  ports: { client: 8080 },
  patterns: ['key-range-partitions'],
  offers: ['put', 'scan'],
  connect: (address) => ({
    put: async (key, value, signal) => void (await call(address, { key, value }, signal)),
    scan: async (from, to, signal) =>
      (await call(address, { from, to }, signal)) as [string, Value][],
  }),
});

export default defineConfig({ systems: { ranges }, system: 'ranges', nodes: 1 });
