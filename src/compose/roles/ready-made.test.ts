import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DspError } from '../../core/errors.ts';
import { projectFolder, type Files } from '../project/folder.fixture.ts';
import type { ReadyMade } from '../project/images.ts';
import { rolesFromCompose } from './compose-roles.ts';
import { standInFor } from '../../services/databases/mysql-defaults.ts';
import { additionsOf } from './extensions.ts';
import { mountedFiles } from './mounted-files.ts';
import { serverArguments } from './server-command.ts';
import { settingsInCommand, withFiles } from './server-settings.ts';

const roleOf = (service: object, files: Files = {}) =>
  rolesFromCompose(
    'compose.yaml',
    {},
    projectFolder({ 'compose.yaml': JSON.stringify({ services: { db: service } }), ...files }),
  ).roles['db']!;

const textOf = (parts: readonly string[]) =>
  fc.array(fc.constantFrom(...parts), { maxLength: 20, size: 'max' }).map((all) => all.join(''));

function isHandled(read: () => unknown): boolean {
  try {
    read();
    return true;
  } catch (error) {
    return error instanceof DspError;
  }
}

describe('a server behind sh -c', () => {
  const environment = { KEY: 'a b;$c', FLAGS: '--save 1 2', EMPTY: '', FILE: '/key' };
  const argumentsOf = (script: string) =>
    serverArguments(
      { entrypoint: undefined, command: ['/bin/sh', '-ec', script], environment },
      (path) => `in${path}\n`,
    );

  test.each([
    ['redis-server --requirepass "$KEY"', ['--requirepass', 'a b;$c']],
    ['exec redis-server \\\n $FLAGS $EMPTY --save ""\n', ['--save', '1', '2', '--save', '']],
    ['redis-server ${KEY:+--x "${KEY}"} ${EMPTY:+--y} ${NONE:-z}', ['--x', 'a b;$c', 'z']],
    ['redis-server "${KEY:?not set}" \'$KEY\' a#b # comment', ['a b;$c', '$KEY', 'a#b']],
    ['redis-server "$(cat /key)" $(cat $FILE)', ['in/key', 'in/key']],
    ['mkdir -p /data && docker-entrypoint.sh valkey-server', []],
    ['redis-cli ping', undefined],
    ['psql -U postgres -f seed.sql', undefined],
    ['redis-server /a.conf --sentinel', undefined],
  ])('%j has the arguments %j', (script, words) => expect(argumentsOf(script)).toEqual(words));

  test.each([
    'redis-server & redis-cli set a 1',
    'echo save > a.conf; redis-server a.conf',
    'redis-server --x $(hostname)',
  ])('%j runs only in a container', (script) => {
    const role = roleOf({ image: 'redis', command: ['sh', '-c', script.replace('$', '$$$$')] });
    const context = { role: 'db', options: {}, signal: new AbortController().signal };
    expect(role.prepare!({ ...context, runtime: 'docker' })).toBeUndefined();
    expect(() => role.prepare!({ ...context, runtime: 'process' })).toThrow('does more than start');
  });

  test('any script is read or refused', async () => {
    const scripts = textOf([
      ...'${}()"\'\\ \n;&#-+?:'.split(''),
      '${',
      'KEY',
      '$(cat ',
      'toString',
    ]);
    await fc.assert(
      fc.property(scripts, (text) => isHandled(() => argumentsOf(`redis-server ${text}`))),
      { numRuns: 1000, seed: 1 },
    );
  });
});

describe('configuration files', () => {
  function settingsOf(kind: ReadyMade, target: string, words: readonly string[], content: Files) {
    const folder = projectFolder(content);
    const ignored = [] as string[];
    const source = { image: kind, files: mountedFiles({ [target]: folder }), ignored };
    return {
      folder,
      ignored,
      settings: withFiles(kind, settingsInCommand(kind, words, ignored), source),
    };
  }

  test("PostgreSQL's includes are followed, and only paths that it reads are kept", () => {
    const { settings, ignored, folder } = settingsOf(
      'postgres',
      '/conf',
      ['-c', 'work_mem=1MB', '--config-file=/conf/main.conf'],
      {
        'main.conf':
          "data_directory = '/var/lib/x'\nlog_directory '/conf'\nhba_file='/conf/hba'\ninclude_dir 'more'",
        'more/a.conf': "App.Name = 'it''s #1' # comment\r\nfsync off",
        hba: '',
      },
    );
    expect(settings).toEqual([
      ['hba_file', join(folder, 'hba')],
      ['app.name', "it's #1"],
      ['fsync', 'off'],
      ['work_mem', '1MB'],
    ]);
    expect(ignored).toEqual(['setting log_directory']);
  });

  test("MySQL reads the server's groups in conf.d", () => {
    const { settings } = settingsOf('mysql', '/etc/mysql/conf.d', [], {
      'a.cnf':
        '[client]\nport=1\n[mysqld]\nsql_mode = ""\ndatadir=/x\nskip-log-bin # why\n[mariadb]\nb=1',
      'b.txt': '[mysqld]\nc=1',
    });
    expect(settings).toEqual([
      ['loose-sql-mode', ''],
      ['loose-skip-log-bin', 'ON'],
    ]);
  });

  test('Redis has the port and password of a file in a mounted folder', () => {
    const role = roleOf(
      { image: 'redis', command: 'redis-server /c/a.conf', volumes: ['./c:/c'] },
      { 'c/a.conf': 'port 7000\ninclude /c/*.inc', 'c/b.inc': 'requirepass "/a b"' },
    );
    expect(role.url!({ host: 'db', port: role.ports!.client })).toBe('redis://:%2Fa%20b@db:7000');
  });

  test.each([
    ['include /c/a.conf', 'include each other'],
    ['include /etc/hosts', 'none of its mounts has the file /etc/hosts'],
  ])('%j is refused', (line, message) => {
    expect(() => settingsOf('redis', '/c', ['/c/a.conf'], { 'a.conf': line })).toThrow(message);
  });

  test.each(['postgres', 'mysql', 'redis'] as const)(
    'any file of %s is read or refused',
    async (kind) => {
      const texts = textOf([...'="\'\\ \n#!/*a\0'.split(''), 'include', '_dir', '[mysqld]\n']);
      const read = (text: string) => {
        const none = mountedFiles({});
        const files = {
          ...none,
          read: (path: string) => (path === '/main' ? text : none.read(path)),
        };
        return withFiles(kind, [['', '/main']], { image: kind, files, ignored: [] });
      };
      await fc.assert(
        fc.property(texts, (text) => isHandled(() => read(text))),
        { numRuns: 300, seed: 1 },
      );
    },
  );
});

test.each([
  ['pgvector/pgvector:0.8.1-pg18', ''],
  ['ankane/pgvector', '/data'],
  ['postgis/postgis:16-3.4', '/data'],
  ['timescale/timescaledb:latest-pg16', '/data'],
])('%s is PostgreSQL', (image, below) => {
  const role = roleOf({ image });
  expect(role.url!({ host: 'db', port: 1 })).toBe('postgres://postgres@db:1/postgres');
  expect(role.dataFolder).toBe(`/var/lib/postgresql${below}`);
});

test("PostGIS's init script runs in the order of names, unless a mount hides it", () => {
  const scriptAmong = (...names: string[]) =>
    additionsOf(
      'postgis/postgis',
      names.map((name) => `/docker-entrypoint-initdb.d${name}`),
    ).script;
  expect(scriptAmong('/01.sql', '/init.sql')?.position).toBe(1);
  expect(scriptAmong('')).toBeUndefined();
});

test.each([
  ['mysql:8.4', 'MariaDB 11.8.3', {}, 'utf8mb4 and innodb_snapshot_isolation=OFF'],
  ['mariadb:11', 'MariaDB 10.11.8', {}, 'utf8mb4 and innodb_snapshot_isolation=ON'],
  ['mariadb:11.4-noble', 'MariaDB 12.0.2', {}, '=OFF'],
  ['mariadb', 'MariaDB 11.8.3', { 'loose-innodb-snapshot-isolation': 0 }, '=0'],
  ['mariadb:lts', 'MariaDB 10.11.6', {}, 'lost updates that the image rejects'],
  ['mysql:5.7', 'MySQL 8.4.2', {}, 'latin1'],
  ['mysql', 'MySQL 8.4.2', { 'collation-server': 'ascii_bin' }, 'ascii'],
])('%s on %s with %j has %s', (image, server, given, end) => {
  expect(standInFor(image, server, given).note.slice(-end.length)).toBe(end);
});

test('MariaDB does not get the authentication settings of MySQL', () => {
  const on = (server: string) =>
    standInFor('mysql', server, { 'mysql-native-password': 'ON' }).settings;
  expect(on('MariaDB 11.8.3')).not.toHaveProperty('mysql-native-password');
  expect(on('MySQL 8.4.2')).toHaveProperty('mysql-native-password');
});
