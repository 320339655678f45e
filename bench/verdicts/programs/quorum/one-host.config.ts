/** The store as a Procfile would start it: all members on localhost, each with its own ports. */
import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../shared/client.ts';

const names = ['store1', 'store2', 'store3'];
const clientPortOf = (name: string): number => 18_001 + names.indexOf(name);
const peerPortOf = (name: string): number => 19_001 + names.indexOf(name);
const portsOf = (name: string) => ({ client: clientPortOf(name), peers: [peerPortOf(name)] });

const store = defineSystem({
  roles: {
    store: {
      count: names,
      command: ['node', 'server.ts'],
      workingFolder: import.meta.dirname,
      environment: ({ id, dataFolder }) => ({
        HOST: '127.0.0.1',
        PORT: String(clientPortOf(id)),
        PEER_PORT: String(peerPortOf(id)),
        PEERS: names.flatMap((name) => (name === id ? [] : `localhost:${peerPortOf(name)}`)).join(),
        DATA: dataFolder,
        BUG: process.env['BUG'] ?? '',
      }),
      ports: portsOf('store1'),
      members: Object.fromEntries(names.map((name) => [name, { ports: portsOf(name) }])),
    },
  },
  offers: ['get', 'put'],
  // The address that the member would advertise, as in a redirect.
  connect: (_, { node }) => connectToRegisters({ host: '127.0.0.1', port: clientPortOf(node) }),
});

export default defineConfig({ systems: { store }, system: 'store' });
