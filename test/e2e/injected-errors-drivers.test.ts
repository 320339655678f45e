/**
 * Injected errors between real drivers and servers. On one connection, each driver runs
 * transactions that insert their number twice, and commits even after an error. Only the server's
 * own rollback can keep the rows of those out.
 */
import { cpSync } from 'node:fs';
import { execa } from 'execa';
import { Redis } from 'ioredis';
import { createConnection } from 'mysql2/promise';
import { Client } from 'pg';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import { freePort } from '../../src/network/links/free-port.ts';
import { createRelay } from '../../src/network/relay/relay.ts';
import { link } from '../../src/wire/taps/tap.fixture.ts';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import * as servers from '../support/driver-servers.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable, type Need } from '../support/needs.ts';

const host = '127.0.0.1';
let cwd: string;
beforeAll(async () => {
  const folder = temporaryFolder();
  cwd = folder.path;
  cpSync('test/fixtures/wire', cwd, { recursive: true });
  await installLocked('test/fixtures/wire', cwd, process.cwd());
  return () => folder[Symbol.dispose]();
});

const has = (need: Need, program: string): boolean =>
  isAvailable(need, installedPaths(program).length > 0 ? undefined : `${program} is missing`);

/** Starts a server for the suite. The function puts a new relay in front of it. */
function served(start: servers.Start) {
  let members: servers.Members;
  beforeAll(async () => {
    const server = await servers.startServer(start);
    ({ members } = server);
    return () => server[Symbol.asyncDispose]();
  });
  return async () => {
    const relay = createRelay();
    const listen = { host, port: await freePort(host) };
    onTestFinished(() => relay[Symbol.dispose]());
    await relay.open([{ link, listen, proxy: members['localhost']!, probe: '' }], 'seed', true);
    return { relay, at: { ...listen, user: 'postgres' } };
  };
}
type Relayed = Awaited<ReturnType<ReturnType<typeof served>>>;

async function scenario(driver: string, { relay, at }: Relayed) {
  await relay.failRequests([link], { share: 0.3 });
  const { stdout } = await execa(process.execPath, ['errors.js', driver, `${at.port}`], { cwd });
  const errors: Record<string, number> = {};
  for (const [code] of stdout.matchAll(/(?<=error ).*/g)) errors[code] = (errors[code] ?? 0) + 1;
  expect(await relay.injectedErrors('error-reply')).toEqual(errors);
  const rows = stdout.match(/(?<=ok ).*/g)!.flatMap((n) => [{ n: Number(n) }, { n: Number(n) }]);
  return { codes: Object.keys(errors), rows };
}

const insert = 'INSERT INTO pairs VALUES (1)';
const select = 'SELECT n FROM pairs ORDER BY n';

describe.runIf(has('postgresql', 'initdb'))('PostgreSQL', () => {
  const open = served(servers.postgresql);
  async function connect({ at }: Relayed) {
    const db = new Client(at).on('error', () => {});
    await db.connect();
    onTestFinished(() => db.end());
    await db.query('DROP TABLE IF EXISTS pairs; CREATE TABLE pairs (n int)');
    return db;
  }

  test.each(['pg', 'postgres.js'])('aborts the transactions of %s', async (driver) => {
    const relayed = await open();
    const db = await connect(relayed);
    const { codes, rows } = await scenario(driver, relayed);
    expect(codes).toEqual(['40001', '40P01']);
    expect((await db.query(select)).rows).toEqual(rows);
  });

  test('an old connection only reads, and never claims to lead to the primary', async () => {
    const relayed = await open();
    const old = await connect(relayed);
    await relayed.relay.demote([link]);
    await (await connect(relayed)).query(insert);
    await expect(old.query(insert)).rejects.toMatchObject({ code: '25006' });
    expect((await old.query(select)).rows).toEqual([{ n: 1 }]);
    await expect(old.query('SELECT pg_is_in_recovery()')).rejects.toThrow('ECONNRESET');
  });
});

describe.runIf(has('mysql', 'mariadbd'))('MariaDB', () => {
  const open = served(servers.mariadb);
  async function connect({ at }: Relayed) {
    const db = await createConnection({ ...at, multipleStatements: true });
    onTestFinished(() => db.end());
    await db.query('CREATE DATABASE IF NOT EXISTS shop; USE shop');
    await db.query('CREATE OR REPLACE TABLE pairs (n int)');
    return db;
  }

  test.each(['mysql2', 'mariadb'])('rolls back the transactions of %s', async (driver) => {
    const relayed = await open();
    const db = await connect(relayed);
    const { codes, rows } = await scenario(driver, relayed);
    expect(codes).toEqual(['1213']);
    expect((await db.query(select))[0]).toEqual(rows);
  });

  test('an old connection only reads', async () => {
    const relayed = await open();
    const old = await connect(relayed);
    await relayed.relay.demote([link]);
    await (await connect(relayed)).query(insert);
    await expect(old.execute(insert)).rejects.toMatchObject({ errno: 1290 });
    expect((await old.query(select))[0]).toEqual([{ n: 1 }]);
  });
});

describe.runIf(has('redis', 'redis-server'))('Redis', () => {
  const open = served(servers.redis);

  test('an old connection only reads, also in pipelines and transactions', async () => {
    const { relay, at } = await open();
    const old = new Redis(at);
    const fresh = new Redis({ ...at, lazyConnect: true });
    onTestFinished(() => [old, fresh].forEach((each) => each.disconnect()));
    await old.incr('n');
    await relay.demote([link]);
    expect(await old.pipeline().get('n').set('n', 'x'.repeat(300_000)).get('n').exec()).toEqual([
      [null, '1'],
      [expect.objectContaining({ message: expect.stringMatching(/^READONLY /) as string })],
      [null, '1'],
    ]);
    await expect(old.multi().incr('n').exec()).rejects.toThrow('EXECABORT');
    expect(await fresh.incr('n')).toBe(2);
  });
});
