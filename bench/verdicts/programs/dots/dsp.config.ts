/** `BUG` is `resets-counter`. With `RULE`, the configuration has a rule instead of the pattern. */
import { defineConfig, defineSystem, type EventSources } from 'dsp-harness';
import { call } from '../shared/client.ts';

const written = { log: /wrote \S+ as (?<version>\d+)/ };

const claims: EventSources = process.env['RULE']
  ? {
      events: { written },
      rules: { counters: { neverDecreases: 'version', in: 'written', by: 'node' } },
    }
  : { patterns: ['version-vector'], events: { 'version-assigned': written } };

const store = defineSystem({
  command: ['node', `${import.meta.dirname}/server.ts`],
  environment: ({ listenHost, dataFolder }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: process.env['BUG'] ?? '',
  }),
  ports: { client: 8080, peers: [] },
  ...claims,
  offers: ['read-siblings', 'write-sibling'],
  connect: (address) => ({
    'read-siblings': async (key, signal) =>
      (await call(address, { key }, signal)) as { values: number[]; context: unknown },
    'write-sibling': async (key, value, context, signal) =>
      void (await call(address, { key, value, context }, signal)),
  }),
});

export default defineConfig({
  systems: { store },
  system: 'store',
  workload: 'siblings',
  nodes: 1,
});
