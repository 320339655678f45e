import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

const kinto = defineSystem({
  roles: {
    db: postgres(),
    migrate: {
      command: ['env/bin/kinto', 'migrate', '--ini', 'kinto.ini'],
      job: true,
      dependsOn: ['db'],
    },
    api: {
      command: ({ listenHost }) => ['env/bin/pserve', 'kinto.ini', `http_host=${listenHost}`],
      dependsOn: ['db', 'migrate'],
      ports: { client: 8888 },
    },
  },
});

const password = 'demo-password';
const basic = (name: string) => `Basic ${btoa(`${name}:${password}`)}`;
const bucket = '/v1/buckets/team';

const records = defineWorkload({
  system: kinto,
  keys: 'fresh',
  async setUp({ http }) {
    for (const name of ['admin', 'ann', 'bob'])
      await http.put(`/v1/accounts/${name}`, { data: { password } });
    await http.put(
      bucket,
      { permissions: { write: ['account:ann', 'account:bob'] } },
      { headers: { authorization: basic('admin') } },
    );
  },
  async login({ http, client }) {
    http.headers.authorization = basic(client % 2 ? 'ann' : 'bob');
    return (await http.get('/v1/')).user;
  },
  async prepare({ http, key }) {
    const collection = `${bucket}/collections/list-${key}`;
    await http.put(collection, {});
    const record = `${collection}/records/first`;
    await http.put(record, { data: { title: 'first', done: false } });
    return { records: `${collection}/records`, record };
  },
  actions: {
    // Neither sends If-Match, which Kinto offers to detect a concurrent change.
    rename: ({ http, prepared, id }) =>
      http.patch(prepared.record, { data: { title: `title ${id}` } }),
    complete: ({ http, prepared }) => http.patch(prepared.record, { data: { done: true } }),
    list: ({ http, prepared }) => http.get(prepared.records),
  },
});

export default defineConfig({
  systems: { kinto },
  workloads: { records },
  system: 'kinto',
  workload: 'records',
  network: 'own',
  operationTimeoutMs: 10_000,
});
