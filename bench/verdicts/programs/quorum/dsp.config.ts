/** `FILE` selects one of the Compose files, and `BUG` a mistake of the server. */
import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../shared/client.ts';

const { BUG = '', FILE } = process.env;
const client = { offers: ['get', 'put'], connect: connectToRegisters } as const;

const store =
  FILE === undefined
    ? defineSystem({
        ...client,
        command: ['node', 'server.ts'],
        environment: ({ id, members, listenHost, dataFolder }) => ({
          HOST: listenHost,
          DATA: dataFolder,
          BUG,
          PEERS: members.flatMap((member) => (member === id ? [] : `${member}:8080`)).join(),
        }),
        ports: { client: 8080 },
      })
    : defineSystem({ ...client, compose: FILE });

export default defineConfig({
  systems: { store },
  system: 'store',
  ...(FILE === undefined && { nodes: 3 }),
});
