import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';

const verdaccio = defineSystem({
  roles: {
    api: {
      command: [
        'node',
        'node_modules/verdaccio/bin/verdaccio',
        '--config',
        'config.yaml',
        '--listen',
        '0.0.0.0:4873',
      ],
      environment: ({ dataFolder }) => ({ VERDACCIO_STORAGE_PATH: dataFolder }),
      privateFiles: true,
      ports: { client: 4873 },
    },
  },
});

const emptyTarball = gzipSync(Buffer.alloc(1024));
const shasum = createHash('sha1').update(emptyTarball).digest('hex');

function release(name: string, version: string) {
  const file = `${name}-${version}.tgz`;
  return {
    _id: name,
    name,
    'dist-tags': { latest: version },
    versions: {
      [version]: {
        name,
        version,
        dist: { shasum, tarball: `http://localhost:4873/${name}/-/${file}` },
      },
    },
    _attachments: {
      [file]: {
        content_type: 'application/octet-stream',
        data: emptyTarball.toString('base64'),
        length: emptyTarball.length,
      },
    },
  };
}

const keys = ['pkg-a', 'pkg-b', 'pkg-c', 'pkg-d', 'pkg-e'];

const releases = defineWorkload({
  system: verdaccio,
  keys,
  setUp: ({ http }) =>
    http.put('/-/user/org.couchdb.user:ann', { name: 'ann', password: 'test-password' }),
  login({ http, data }) {
    http.headers.authorization = `Bearer ${data.token}`;
  },
  prepare: ({ http, key }) => http.put(`/${key}`, release(key, '0.0.1')),
  actions: {
    publish: ({ http, key, id }) => http.put(`/${key}`, release(key, `1.0.${id}`)),
    view: async ({ http, key }) => (await http.get(`/${key}`))['dist-tags'],
  },
  once: {
    async publish({ http }) {
      const versions: string[] = [];
      for (const key of keys) versions.push(...Object.keys((await http.get(`/${key}`)).versions));
      return versions
        .filter((version) => version.startsWith('1.0.'))
        .map((version) => Number(version.slice(4)));
    },
  },
});

export default defineConfig({
  systems: { verdaccio },
  workloads: { releases },
  system: 'verdaccio',
  workload: 'releases',
  runtime: 'sim',
});
