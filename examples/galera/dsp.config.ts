import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem } from 'dsp-harness';

const server = fileURLToPath(new URL('galera.sh', import.meta.url));

const galera = defineSystem({
  description: 'a Galera cluster of MariaDB servers',
  // As root, rsync could not write what a server copies when it joins.
  command: ({ id, members, listenHost, temporaryFolder, options }) => [
    'unshare',
    '--map-user=1000',
    '--map-group=1000',
    server,
    `--bind-address=${listenHost}`,
    `--socket=${temporaryFolder}/socket`,
    `--wsrep-cluster-address=gcomm://${members.join()}`,
    `--wsrep-node-address=${id}`,
    `--wsrep-sync-wait=${options['wsrep-sync-wait'] ?? '1'}`,
  ],
  environment: ({ id, dataFolder }) => ({ NAME: id, DATA: dataFolder }),
  ports: { client: 3306, peers: [3306, 4567] },
  events: { 'state-copied': { log: 'WSREP: SST received' } },
  options: {
    'wsrep-sync-wait': {
      description: 'whether a read waits for all that was committed before it (1) or not (0) [1]',
      values: ['0', '1'],
    },
  },
  stockClient: 'mysql',
});

export default defineConfig({
  systems: { galera },
  system: 'galera',
  option: { 'stale-ms-max': '0' },
  nodes: 3,
  network: 'own', // Servers tell each other addresses.
  faultSeconds: [8, 10], // A server that does not answer is excluded after five.
  readyTimeoutMs: 120_000, // The first start makes the databases, and copies them.
});
