import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { projectFolder, type Files } from '../project/folder.fixture.ts';
import type { RuntimeName, RoleNode } from '../../core/seams/role.ts';
import { rolesFromCompose } from './compose-roles.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';

const Dockerfile = `FROM node:26
WORKDIR /app
ENV LEVEL=info MODE=image
EXPOSE 3000
ENTRYPOINT ["tini", "--"]
CMD npm start
`;

function converted(
  runtime: RuntimeName,
  services: string,
  files: Files = {},
  overrides: Readonly<Record<string, RoleDefinition>> = {},
) {
  const folder = projectFolder({ 'compose.yaml': `services:${services}`, Dockerfile, ...files });
  const { roles, notes } = rolesFromCompose('compose.yaml', overrides, folder);
  /** A role with its functions applied to a node. */
  const role = (name: string, id = name) => {
    const node = { id, runtime, dataFolder: '/disk', options: {} } as RoleNode;
    const { command, environment, container, ...rest } = roles[name]!;
    const applied = <T extends object>(given: T | ((node: RoleNode) => T) | undefined) =>
      typeof given === 'function' ? given(node) : given;
    return {
      ...rest,
      command: () => applied(command),
      environment: applied(environment),
      container: applied(container),
    };
  };
  return { folder, names: Object.keys(roles), role, notes: notes(runtime) };
}

describe('clusters', () => {
  const etcd = (n: number): string => `
  etcd${n}:
    image: quay.io/coreos/etcd:v3.5.0
    command: etcd --name etcd${n} --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380
    environment: { ID: ${n} }`;

  test('numbered services of one image are one role, and keep their names and settings', () => {
    const { names, role } = converted(
      'docker',
      `${etcd(1)}${etcd(2)}\n  api: { build: ., depends_on: [etcd2] }`,
    );
    expect(names).toEqual(['etcd', 'api']);
    expect(role('etcd', 'etcd2')).toMatchObject({
      count: ['etcd1', 'etcd2'],
      ports: { client: 2379, peers: [2380] },
      environment: { ID: '2' },
    });
    expect(role('etcd', 'etcd2').container?.command?.[2]).toBe('etcd2');
    expect(role('api').dependsOn).toEqual(['etcd']);
  });

  test.each([
    ['other names', 'api: { image: a }', 'worker: { image: a }'],
    ['other images', 'kv1: { image: a }', 'kv2: { image: b }'],
    [
      'other ports and no sign of a cluster',
      'kv1: { image: a, expose: [1] }',
      'kv2: { image: a, expose: [2] }',
    ],
    ['a database that does not replicate', 'db1: { image: postgres }', 'db2: { image: postgres }'],
    [
      'a service between them',
      'kv1: { image: a }',
      'kv2: { image: a, depends_on: [x] }',
      'x: { image: x, depends_on: [kv1] }',
    ],
  ])('services with %s stay separate', (_, ...lines) => {
    const { names } = converted('docker', lines.map((line) => `\n  ${line}`).join(''));
    expect(names).toHaveLength(lines.length);
  });

  test('a member cannot be changed alone', () => {
    expect(() => converted('docker', etcd(1) + etcd(2), {}, { etcd1: { faults: false } })).toThrow(
      expect.objectContaining({ code: 'usage', hint: 'etcd1 is a node of the role etcd' }),
    );
  });
});

describe('a service that is built here', () => {
  const services = `
  api:
    build: .
    deploy: { replicas: 2 }
    environment: { MODE: compose, STORE: 'file:/var/lib/api/db', URL: 'http://x/var/lib/api' }
    volumes: [/var/lib/api]
    depends_on: { migrate: { condition: service_completed_successfully } }
  worker: { build: ., command: node /app/worker.js }
  migrate: { build: ., entrypoint: [node, migrate.js] }`;
  const files = { 'worker.js': '', 'package.json': '{"scripts":{"start":"node server.js"}}' };

  test('runs the command of its Dockerfile in its build context, with its data on its disk', () => {
    const { role, folder } = converted('process', services, files);
    expect(role('api')).toMatchObject({ count: 2, workingFolder: folder, ports: { client: 3000 } });
    expect(role('api').command()).toEqual(['npm', 'start']);
    expect(role('api').environment).toEqual({
      LEVEL: 'info',
      MODE: 'compose',
      STORE: 'file:/disk/db',
      URL: 'http://x/var/lib/api',
    });
    expect(role('worker').command()).toEqual(['node', join(folder, 'worker.js')]);
    expect(role('migrate').command()).toEqual(['node', 'migrate.js']);
  });

  test('a worker and a job do not get the ports of the image', () => {
    const { role } = converted('process', services, files);
    expect([role('worker').ports, role('migrate').ports]).toEqual([undefined, undefined]);
    expect([role('worker').job, role('migrate').job]).toEqual([undefined, true]);
  });

  test('the simulator gets the script behind npm start', () => {
    expect(converted('sim', services, files).role('api').command()).toEqual(['node', 'server.js']);
  });

  test('in containers it is as written', () => {
    const { role, folder } = converted('docker', services, files);
    expect(role('api')).toMatchObject({
      build: { context: folder },
      dataFolder: '/var/lib/api',
      environment: { STORE: 'file:/var/lib/api/db' },
      container: { command: [] },
    });
  });

  test('`roles` changes single fields and variables, and adds roles', () => {
    const changes = {
      api: { count: 3, environment: { LEVEL: 'debug' } },
      mock: { command: ['m'] },
    };
    const { role, names } = converted('process', services, files, changes);
    expect(role('api')).toMatchObject({
      count: 3,
      environment: { LEVEL: 'debug', MODE: 'compose' },
    });
    expect(names).toContain('mock');
  });
});

describe('an image', () => {
  test.each([
    [
      'postgres:16',
      'POSTGRES_USER: u, POSTGRES_PASSWORD_FILE: /run/secrets/key',
      'postgres://u:p@h:1/u',
    ],
    ['mariadb', 'MARIADB_USER: u, MYSQL_PASSWORD: p, MYSQL_DATABASE: d', 'mysql://u:p@h:1/d'],
    ['docker.io/valkey/valkey:8', '', 'redis://h:1'],
  ])('%s becomes a ready-made role', (image, variables, url) => {
    const { role } = converted(
      'process',
      `\n  db: { image: "${image}", secrets: [key], environment: { ${variables} } }\nsecrets: { key: { file: key } }`,
      { key: 'p\n' },
    );
    expect(role('db').url?.({ host: 'h', port: 1 })).toBe(url);
  });

  test.each(['debian, command: chown -R 1000 /data', 'bitnami/redis', 'postgres, command: psql'])(
    'no command runs on this host for %s',
    (image) => {
      expect(
        converted('process', `\n  a: { image: ${image} }`).role('a').command(),
      ).toBeUndefined();
    },
  );

  test('without a port that others depend on is pointed out', () => {
    expect(
      converted('docker', '\n  a: { image: a }\n  b: { image: b, depends_on: [a] }').notes,
    ).toEqual(['compose.yaml: no port found for a; if it listens, set roles.a.ports']);
  });

  test('gets the ports at which others address it', () => {
    const { role } = converted(
      'docker',
      `\n  kv: { image: kv }\n  api: { image: api, environment: { A: 'x://kv:1234@kv:7000', KV_HOST: kv, KV_PORT: 7001 } }`,
    );
    expect(role('kv').ports).toEqual({
      client: 7000,
      others: { port7001: 7001 },
      optional: [7001],
    });
    expect(role('api').ports).toBeUndefined();
  });
});

describe('the host', () => {
  test('gives no privileges, network or sockets, and the notes say so', () => {
    const { role, notes } = converted(
      'docker',
      `
  a:
    image: a
    privileged: true
    network_mode: host
    volumes: ['/var/run/docker.sock:/docker.sock:ro', '/:/host', '/run:/var/lib/data']`,
    );
    expect(role('a').container).toEqual({ command: [], files: {} });
    expect(notes).toEqual([
      expect.stringMatching(
        /^compose.yaml: ignored in a: privileged, network_mode, volume \/docker.sock .*volume \/host .*volume \/var\/lib\/data /,
      ),
    ]);
  });

  test('nor through a symbolic link', () => {
    const folder = projectFolder({
      'compose.yaml': 'services:\n  a: { image: a, volumes: [./up:/up] }',
    });
    symlinkSync('/', join(folder, 'up'));
    expect(rolesFromCompose('compose.yaml', {}, folder).notes('docker')).toEqual([
      'compose.yaml: ignored in a: volume /up (it gives access to the host)',
    ]);
  });

  test('lends its files, but not its data', () => {
    const { role, folder } = converted(
      'docker',
      `\n  a: { build: ., volumes: ['./a.conf:/etc/a.conf', './data:/srv/data', '.:/app', /app/node_modules] }`,
      { 'a.conf': '', 'data/precious': '' },
    );
    expect(role('a').dataFolder).toBe('/srv/data');
    expect(role('a').container?.copies).toEqual({ '/etc/a.conf': join(folder, 'a.conf') });
  });
});

describe('outside containers', () => {
  test.each([
    ['./data:/app/data', 'disk of ./data, at ./data /app/data'],
    ['db:/app/data', 'disk of db, at ./data /app/data'],
    ['db:/srv/named', 'disk of db, at /srv/named'],
    ['venv:/app/.venv', 'copy of ./.venv, shared, at ./.venv /app/.venv'],
    ['/app/.venv', 'copy of ./.venv, at ./.venv /app/.venv'],
    ['./logs:/var/log/a', 'empty of ./logs, shared, at ./logs /var/log/a'],
    ['./a.db:/app/b.db', 'copy of ./a.db, shared, at ./a.db ./b.db /app/b.db'],
    ['./data:/etc', 'copy of ./data, shared, at ./data'],
    ['./.env:/app/.env', ''],
    ['/:/host', ''],
  ])('the volume %s becomes "%s"', (volume, expected) => {
    const { role, folder } = converted(
      'process',
      `\n  a: { build: ., volumes: ['${volume}'], environment: [DB=/srv/named/db] }`,
      { 'data/ids': '', '.venv/python': '', 'a.db': '' },
    );
    const shown = role('a').mounts!('a')
      .slice(3)
      .map(
        ({ content, source, isShared, paths }) =>
          `${content} of ${source}, ${isShared ? 'shared, ' : ''}at ${paths.join(' ')}`,
      );
    expect(shown.join().replaceAll(folder, '.')).toBe(expected);
  });
});

describe('platform', () => {
  const services = `
  api: { build: ., platform: linux/amd64 }
  db: { image: 'mysql:5.7', platform: linux/x86_64 }
  cache: { image: redis, platform: '\${UNSET_PLATFORM:-}' }`;

  test('applies to built and pulled images, unless it is empty', () => {
    const { role, notes } = converted('docker', services);
    const platforms = ['api', 'db', 'cache'].map((name) => role(name).platform);
    expect(platforms).toEqual(['linux/amd64', 'linux/x86_64', undefined]);
    expect(notes.join('\n')).not.toContain('platform');
  });

  test('is listed as ignored outside containers', () => {
    expect(converted('process', services).notes.join('\n')).toMatch(/ignored in api.*platform/);
  });

  test('does not apply to an image that the configuration substitutes', () => {
    const { role } = converted('docker', services, {}, { db: { image: 'mariadb' }, api: {} });
    expect([role('db').platform, role('api').platform]).toEqual([undefined, 'linux/amd64']);
  });
});
