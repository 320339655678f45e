/** The ready-made roles, as far as no server is needed: see test/e2e/databases.test.ts. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { mysql } from './mysql.ts';
import { postgres } from './postgres.ts';
import { redis } from './redis.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';

test.each([
  [postgres(), 'postgres://postgres@db:5432/postgres'],
  [postgres({ user: 'shop', password: 'a@/b' }), 'postgres://shop:a%40%2Fb@db:5432/shop'],
  [postgres({ settings: { port: 5433 } }), 'postgres://postgres@db:5433/postgres'],
  [mysql(), 'mysql://root@db:3306'],
  [mysql({ rootPassword: 'r', database: 'shop' }), 'mysql://root:r@db:3306/shop'],
  [mysql({ user: 'app', password: 'p', rootPassword: 'r' }), 'mysql://app:p@db:3306'],
  [redis(), 'redis://db:6379'],
  [redis({ arguments: ['--requirepass', 'p', '--port', '7000'] }), 'redis://:p@db:7000'],
])('the URL has the account and the port: %#', (role, url) => {
  expect(role.url!({ host: 'db', port: role.ports!.client })).toBe(url);
});

test.each([
  [() => postgres({ inti: 'a.sql' } as never), 'postgres() has no option inti'],
  [() => redis({ init: 'a.sql' } as never), 'redis() has no option init'],
  [() => postgres('a.sql' as never), 'postgres() takes an object of options'],
  [() => mysql({ init: [1] } as never), 'mysql(): init must be a path or a list of paths'],
  [() => redis({ settings: { appendonly: true } } as never), 'settings must be an object of'],
  [() => redis({ settings: () => 'fast' } as never), 'settings must return an object of'],
  [() => redis({ settings: { port: 0 } }), 'redis(): the port must be from 1 to 65535'],
  [() => redis({ arguments: ['gone.conf'] }), 'redis(): cannot read the configuration file'],
  [() => mysql({ user: 'app' }), 'mysql(): the user app needs a password'],
])('a wrong option is a usage error: %#', (define, sentence) => {
  expect(define).toThrow(sentence);
  expect(define).toThrow(expect.objectContaining({ code: 'usage' }));
});

describe('in a container', () => {
  function launchOf({ environment, container, dataFolder }: RoleDefinition): object {
    const node = { runtime: 'docker', dataFolder, options: { sync: 'off' } };
    const resolved = (field: unknown): unknown =>
      typeof field === 'function' ? field(node) : field;
    return { environment: resolved(environment), ...(resolved(container) as object) };
  }

  test('PostgreSQL trusts every client unless it has a password', () => {
    const role = postgres({ settings: ({ options }) => ({ fsync: options['sync'] ?? 'on' }) });
    const common = {
      POSTGRES_USER: 'postgres',
      POSTGRES_DB: 'postgres',
      PGDATA: '/var/lib/postgresql/data/db',
    };
    expect(launchOf(role)).toEqual({
      environment: { ...common, POSTGRES_HOST_AUTH_METHOD: 'trust' },
      command: ['postgres', '-c', 'fsync=off'],
      files: {},
      startPeriodMs: 60_000,
    });
    expect(launchOf(postgres({ password: 'p' }))).toHaveProperty('environment', {
      ...common,
      POSTGRES_PASSWORD: 'p',
    });
  });

  test('MySQL does not get root as MYSQL_USER, which its image refuses', () => {
    expect(launchOf(mysql({ user: 'root', password: 'p' }))).toEqual({
      environment: { MYSQL_ROOT_PASSWORD: 'p' },
      command: [],
      files: {},
      startPeriodMs: 60_000,
    });
  });

  test('Redis gets its configuration file, whose port and password are in the URL', () => {
    using folder = scratchFolder();
    const file = join(folder.path, 'redis.conf');
    writeFileSync(file, '# port 1\nport 7000\nrequirepass "a b"\n');
    const role = redis({ arguments: [file] });
    expect(launchOf(role)).toEqual({
      command: ['/etc/dsp-redis.conf'],
      files: { '/etc/dsp-redis.conf': file },
    });
    expect(role.url!({ host: 'db', port: role.ports!.client })).toBe('redis://:a%20b@db:7000');
  });

  test('Redis gets its settings after its arguments', () => {
    const role = redis({ arguments: ['--save', ''], settings: { appendonly: 'yes' } });
    expect(launchOf(role)).toEqual({ command: ['--save', '', '--appendonly', 'yes'] });
  });
});

describe('a server is ready', () => {
  async function readyAfter(role: RoleDefinition, reply: string): Promise<unknown> {
    await using server = createServer((socket) => socket.once('data', () => socket.end(reply)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const asked = { node: 'db', options: {}, signal: new AbortController().signal };
    return await role.ready!({ host: '127.0.0.1', port, others: {} }, asked);
  }

  test.each([
    ['PostgreSQL asks for a password', postgres(), 'R\0\0\0\x08\0\0\0\x03'],
    ['PostgreSQL has no free connection', postgres(), 'E\0\0\0\x20SFATAL\0C53300\0Mfull\0\0'],
    ['Redis replies to PING', redis(), '+PONG\r\n'],
  ])('when %s', async (_, role, reply) => {
    await expect(readyAfter(role, reply)).resolves.toBeUndefined();
  });

  test.each([
    ['starting up', postgres(), 'E\0\0\0\x20SFATAL\0C57P03\0Mstarting up\0\0'],
    ['LOADING', redis({ settings: { requirepass: 'p' } }), '+OK\r\n-LOADING the dataset\r\n'],
    ['closed the connection', redis(), ''],
  ])('but not after "%s"', async (reason, role, reply) => {
    await expect(readyAfter(role, reply)).rejects.toThrow(reason);
  });
});
