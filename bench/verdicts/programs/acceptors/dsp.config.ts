/** `BUG` is `forgets-promise`. */
import { defineConfig, defineSystem, type Value } from 'dsp-harness';
import { call } from '../shared/client.ts';

const synod = defineSystem({
  command: ['node', `${import.meta.dirname}/server.ts`],
  environment: ({ id, members, listenHost, dataFolder }) => ({
    NAME: id,
    MEMBERS: members.join(),
    HOST: listenHost,
    DATA: dataFolder,
    BUG: process.env['BUG'] ?? '',
  }),
  ports: { client: 8080 },
  patterns: ['paxos'],
  events: {
    'ballot-promised': { log: /slot (?<slot>\S+): promised (?<ballot>\d+)/ },
    'value-accepted': { log: /slot (?<slot>\S+): accepted (?<value>\d+) in (?<ballot>\d+)/ },
  },
  offers: ['propose-decree', 'read-decree'],
  connect: (address) => ({
    'propose-decree': async (slot, value, signal) =>
      (await call(address, { slot, value }, signal)) as Value,
    'read-decree': async (slot, signal) =>
      (await call(address, { slot, value: null }, signal)) as Value,
  }),
});

export default defineConfig({ systems: { synod }, system: 'synod', workload: 'decree', nodes: 3 });
