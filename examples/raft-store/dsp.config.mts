import { defineConfig, defineSystem, httpClient } from 'dsp-harness';

const store = defineSystem({
  command: ['node', 'server.mjs'],
  environment: ({ id, members, listenHost, dataFolder }) => ({
    NODE_ID: id,
    MEMBERS: members.join(),
    HOST: listenHost,
    DATA_DIR: dataFolder,
  }),
  ports: { client: 8080, peers: [9000] },
  offers: ['get', 'put'],
  connect: httpClient({
    put: (http, key, value) => http('PUT', `/kv/${key}`, value),
    get: async (http, key) => (await http('GET', `/kv/${key}`)).value,
    notLeader: /^421/,
  }),
  async status({ host, port }, { signal }) {
    const response = await fetch(`http://${host}:${port}/status`, { signal });
    const { leader, term, commitIndex } = JSON.parse(await response.text());
    return { leader: leader ?? undefined, generation: term, highWaterMark: commitIndex };
  },
  patterns: ['leader-and-followers', 'generation-clock', 'high-water-mark'],
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 3 });
