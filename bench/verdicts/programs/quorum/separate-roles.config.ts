/** Each node is a role of its own, so only their traffic shows that they are one cluster. */
import { defineConfig, defineSystem, type RoleDefinition } from 'dsp-harness';
import { connectToRegisters } from '../shared/client.ts';

const names = ['east', 'west', 'north'];

const role: RoleDefinition = {
  command: ['node', 'server.ts'],
  environment: ({ id, listenHost, dataFolder }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: process.env['BUG'] ?? '',
    PEERS: names.flatMap((name) => (name === id ? [] : `${name}:8080`)).join(),
  }),
  ports: { client: 8080 },
};

const store = defineSystem({
  roles: Object.fromEntries(names.map((name) => [name, role])),
  offers: ['get', 'put'],
  connect: connectToRegisters,
});

export default defineConfig({ systems: { store }, system: 'store' });
