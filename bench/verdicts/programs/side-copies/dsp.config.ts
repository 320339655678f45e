/** Stores with a copy of their data where no fault of a disk reaches it. `COPY` says where. */
import { defineConfig, defineSystem, type ServerNode } from 'dsp-harness';
import { call, connectToRegisters } from '../shared/client.ts';

const { BUG = '', COPY = 'file' } = process.env;

const server = (file: string) => ({
  command: ['node', `${import.meta.dirname}/${file}`],
  environment: ({ id, members, listenHost, dataFolder }: ServerNode) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG,
    COPY: COPY === 'memory' ? '/dev/shm/dsp-side-copy' : `${dataFolder}-copy`,
    PEERS: members.filter((member) => member !== id).join(),
  }),
});

const store = defineSystem({
  ...server('store.ts'),
  ports: { client: 8080 },
  promises: { durability: 'power-loss' },
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
});

const replicas = defineSystem({
  ...server('replica.ts'),
  ports: { client: 8080, peers: [9000] },
  promises: { durability: 'minority-power-loss', reads: 'eventual' },
  offers: ['add-to-set', 'read-set'],
  connect: (address) => ({
    'add-to-set': async (set, element, signal) =>
      void (await call(address, { f: 'add', element: [set, element] }, signal)),
    'read-set': async (set, signal) =>
      (await call(address, { f: 'read', set }, signal)) as number[],
  }),
});

export default defineConfig({ systems: { store, replicas }, system: 'store', nodes: 1 });
