import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';

const solid = defineSystem({
  roles: {
    api: {
      command: [
        'node',
        'node_modules/@solid/community-server/bin/server.js',
        '-c',
        '@css:config/file-root.json',
        '-p',
        '3000',
        '-b',
        'http://localhost/',
      ],
      environment: ({ dataFolder }) => ({ CSS_ROOT_FILE_PATH: dataFolder }),
      ports: { client: 3000 },
    },
  },
});

const keys = [1, 2, 3, 4, 5];

const lists = defineWorkload({
  system: solid,
  keys,
  headers: { accept: 'text/turtle' },
  prepare: ({ http, key }) =>
    http.put(`/list-${key}`, '<#list> a <urn:List>.', {
      headers: { 'content-type': 'text/turtle' },
    }),
  actions: {
    // The blank node makes a repeated patch visible as a second triple.
    append: ({ http, key, id }) =>
      http.patch(`/list-${key}`, `INSERT DATA { [] <urn:item> "item-${id}" }`, {
        headers: { 'content-type': 'application/sparql-update' },
      }),
    read: ({ http, key }) => http.get(`/list-${key}`),
  },
  once: {
    async append({ http }) {
      const ids: number[] = [];
      for (const key of keys)
        for (const [, id] of String(await http.get(`/list-${key}`)).matchAll(/"item-(\d+)"/g))
          ids.push(Number(id));
      return ids;
    },
  },
});

export default defineConfig({
  systems: { solid },
  workloads: { lists },
  system: 'solid',
  workload: 'lists',
  runtime: 'sim',
});
