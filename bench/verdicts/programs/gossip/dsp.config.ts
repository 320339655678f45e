/** `BUG` is `never-rejoins` or `skips-gaps`. */
import { defineConfig, defineSystem } from 'dsp-harness';
import { call } from '../shared/client.ts';

const store = defineSystem({
  command: ['node', `${import.meta.dirname}/server.ts`],
  environment: ({ id, members, listenHost, dataFolder }) => ({
    NAME: id,
    PEERS: members.filter((member) => member !== id).join(),
    HOST: listenHost,
    DATA: dataFolder,
    BUG: process.env['BUG'] ?? '',
  }),
  ports: { client: 8080, peers: [], udp: [7946] },
  offers: ['add-to-set', 'read-set'],
  connect: (address) => ({
    'read-set': async (set, signal) => (await call(address, { set }, signal)) as number[],
    'add-to-set': async (set, element, signal) =>
      void (await call(address, { set, element }, signal)),
  }),
});

export default defineConfig({
  systems: { store },
  system: 'store',
  workload: 'set',
  nodes: 3,
  option: { 'stale-ms-max': 'unlimited' },
});
