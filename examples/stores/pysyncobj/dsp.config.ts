import { defineConfig, defineSystem, httpClient } from 'dsp-harness';

const pysyncobj = defineSystem({
  description: 'registers on PySyncObj, with a journal and a snapshot every 100 entries',
  command: ({ id, members, listenHost, dataFolder }) => [
    'python3',
    `${import.meta.dirname}/server.py`,
    listenHost,
    dataFolder,
    id,
    ...members.filter((member) => member !== id),
  ],
  ports: { client: 8000, peers: [9000] },
  status: async ({ host, port }, { signal }) =>
    (await fetch(`http://${host}:${port}/status`, { signal })).json(),
  offers: ['get', 'put'],
  valueBytesMax: 16_384,
  connect: httpClient({
    put: (http, key, value) => http('PUT', `/keys/${key}`, value),
    get: async (http, key) => (await http('GET', `/keys/${key}`)).value,
  }),
});

export default defineConfig({
  systems: { pysyncobj },
  system: 'pysyncobj',
  nodes: 3,
  rate: 30,
  recoveryBoundSeconds: 40, // A leader without a majority steps down after 30 seconds.
  // PySyncObj has no setting that syncs its journal, and it caches addresses for ten minutes.
  option: { 'sweep.skip': 'power-loss,new-address' },
});
