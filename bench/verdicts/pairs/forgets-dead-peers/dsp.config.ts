import { defineConfig, defineSystem } from 'dsp-harness';
import { call } from '../../programs/shared/client.ts';

const peers = defineSystem({
  command: ['node', `${import.meta.dirname}/server.ts`],
  environment: ({ id, members, listenHost }) => ({
    NAME: id,
    PEERS: members.filter((member) => member !== id).join(),
    HOST: listenHost,
    BUG: process.env['BUG'] ?? '',
  }),
  ports: { client: 8080, peers: [], udp: [7946] },
  offers: ['members'],
  connect: (address) => ({
    members: async (signal) => (await call(address, {}, signal)) as string[],
  }),
});

export default defineConfig({
  systems: { peers },
  system: 'peers',
  workload: 'membership',
  nodes: 3,
});
