import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { folderWith } from './folder.fixture.ts';
import { init } from './init.ts';
import {
  stockServerNames,
  serverOfImage,
  serversOfDrivers,
  stockServers,
} from './stock-servers.ts';

const dspPackage = new URL('../../../', import.meta.url);

describe('a stock server is recognised', () => {
  test.each([
    ['postgres:16-alpine', 'postgresql'],
    ['docker.io/library/mysql', 'mariadb'],
    ['bitnami/mongodb:8.0', 'mongodb'],
    ['localhost:5000/mirror/valkey@sha256:00ff', 'valkey'],
    ['confluentinc/cp-kafka:7.9.0', 'kafka'],
    ['nats:2-alpine', 'nats'],
    ['quay.io/coreos/etcd:v3.6.0', 'etcd-lock'],
  ])('by its image %s', (image, example) => {
    expect(serverOfImage(image)?.example).toBe(example);
  });

  test.each(['acme/redis-proxy', 'postgres-exporter', 'redis/insight', ''])(
    'not by an image that only resembles one: %s',
    (image) => {
      expect(serverOfImage(image)).toBeUndefined();
    },
  );

  test('by its driver, and says which', () => {
    const found = serversOfDrivers(['express', 'ioredis', 'pg']);
    expect(found.map(({ value, from }) => [value.example, from])).toEqual([
      ['postgresql', 'package.json (pg)'],
      ['valkey', 'package.json (ioredis)'],
    ]);
  });
});

test.each(stockServers)('the example for $title is there', ({ example }) => {
  expect(readdirSync(new URL(`examples/${example}`, dspPackage))).toContain('findings.json');
});

describe('dsp init', () => {
  const holders: string[] = [];
  afterEach(() => {
    for (const holder of holders.splice(0)) rmSync(holder, { recursive: true });
  });

  function initIn(files: Readonly<Record<string, string>>, server?: string) {
    const { folder, holder } = folderWith(files);
    holders.push(holder);
    const begin = () => init(folder, server, [], dspPackage);
    return { folder, begin, rows: () => begin().rows.map((row) => row.join(' | ')) };
  }

  test('copies the example of a database, with what it needs', () => {
    const { folder, rows } = initIn({}, 'postgres');
    const printed = rows();
    expect(readdirSync(folder)).toEqual(['dsp.config.mts', 'schema.sql']);
    expect(printed[0]).toBe('system | PostgreSQL | --server');
    expect(printed.join('\n')).toMatch(/next \| npm install .*\bpg@\d/);
    expect(printed.join('\n')).toMatch(
      /npx dsp test .*exit status 0.*\n.*npx dsp test .*exit status 1/,
    );
  });

  test('or of the driver in a package.json, which is not installed again', () => {
    const manifest = '{"type":"module","dependencies":{"mongodb":"6"}}';
    const { folder, rows } = initIn({ 'package.json': manifest });
    expect(rows().join('\n')).not.toContain('mongodb@');
    expect(readFileSync(join(folder, 'dsp.config.ts'), 'utf8')).toContain('mongod');
  });

  test('tests the server of the user where there is one, and names the database', () => {
    const { folder, rows } = initIn({
      'package.json': '{"dependencies":{"pg":"8"}}',
      'server.js': '',
    });
    expect(rows()).toContainEqual(expect.stringMatching(/^database \| PostgreSQL .*--server post/));
    expect(readFileSync(join(folder, 'dsp.config.mts'), 'utf8')).toContain("['node', 'server.js']");
  });

  test('--server chooses one by any of its names, whatever the folder has', () => {
    for (const name of ['redis', 'valkey']) {
      const { folder, begin } = initIn({ 'server.js': '' }, name);
      begin();
      expect(readdirSync(folder)).toEqual(['dsp.config.mts', 'server.js', 'valkey.sh']);
    }
  });

  test.each(stockServerNames)('the configuration of %s selects the sweep', (name) => {
    const { folder, rows } = initIn({}, name);
    const commands = rows().filter((row) => row.includes('exit status'));
    expect(commands).toEqual(Array(2).fill(expect.stringContaining('--nemesis ')));
    expect(readFileSync(join(folder, 'dsp.config.mts'), 'utf8')).toMatch(
      /,( \/\/.*)?\n {2}nemesis: \['sweep'\],\n\}\);\n$/,
    );
  });

  test('an unknown name gets the list, and nothing is written', () => {
    const { folder, begin } = initIn({}, 'mongo-db');
    expect(begin).toThrow(
      expect.objectContaining({
        code: 'usage',
        message: '--server: there is no example for "mongo-db"',
        hint: expect.stringMatching(/^did you mean mongodb\? .*postgres, .*kafka/),
      }),
    );
    expect(readdirSync(folder)).toEqual([]);
  });

  test('an existing script of the example is kept, and nothing else is written', () => {
    const { folder, begin } = initIn({ 'valkey.sh': 'mine' }, 'redis');
    expect(begin).toThrow(`${join(folder, 'valkey.sh')} already exists and is left unchanged`);
    expect(readdirSync(folder)).toEqual(['valkey.sh']);
    expect(readFileSync(join(folder, 'valkey.sh'), 'utf8')).toBe('mine');
  });
});
