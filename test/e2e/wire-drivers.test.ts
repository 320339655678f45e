/** The protocol readers between real drivers and servers. A server's drivers all do the same. */
import { cpSync } from 'node:fs';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import * as servers from '../support/driver-servers.ts';
import { installLocked } from '../support/locked-packages.ts';
import { hasProgram, isAvailable, type Need } from '../support/needs.ts';
import { readTraffic } from '../support/read-traffic.ts';

/** A literal of each type, whether it is sent as text or in binary. */
const literals = Object.entries({
  int2: '117',
  int8: '-9007199254740993',
  float8: '1.5',
  numeric: '-12345.067',
  bool: 'true',
  uuid: "'123e4567-e89b-12d3-a456-426614174000'",
  date: "'2024-02-29'",
  timestamp: "'2024-02-29 03:04:05.25'",
  jsonb: "'[1]'",
  'int4[]': "'{1,NULL,3}'",
  'text[]': `'{"a b",c}'`,
  text: "'it''s é'",
  varchar: 'NULL',
});
const listOf = (item: (entry: [string, string], i: number) => string): string =>
  literals.map(item).join(', ');
const env = {
  SCHEMA: `CREATE TEMP TABLE typed (${listOf(([type], i) => `c${i} ${type}`)});
    CREATE TEMP TABLE once (n int UNIQUE DEFERRABLE INITIALLY DEFERRED); INSERT INTO once SELECT 1`,
  INSERT: `INSERT INTO typed VALUES (${listOf((_, i) => `$${i + 1}`)}) RETURNING *`,
  PYTHONPATH: 'python',
};

let cwd: string;
beforeAll(async () => {
  const folder = temporaryFolder();
  cwd = folder.path;
  cpSync('test/fixtures/wire', cwd, { recursive: true });
  await installLocked('test/fixtures/wire', cwd, process.cwd());
  return () => folder[Symbol.dispose]();
});

/** A driver that hangs is killed before the test times out, so that its last request is shown. */
const driverTimeoutMs = 120_000;

function run(command: string, timeout = 0): Promise<unknown> {
  const [program, ...words] = command.split(' ');
  return execa(program === 'node' ? process.execPath : program!, words, { cwd, env, timeout });
}

const has = (need: Need, program: string): boolean =>
  isAvailable(need, installedPaths(program).length > 0 ? undefined : `${program} is missing`);

/** Starts a server for the suite. The function reads what a command sends to it. */
function served(start: servers.Start): (command: string) => Promise<string[]> {
  let port: number;
  beforeAll(async () => {
    const server = await servers.startServer(start);
    ({ port } = server.members['localhost']!);
    return () => server[Symbol.asyncDispose]();
  });
  return async (command) => {
    const lines = await readTraffic(port, (proxy) => run(`${command} ${proxy}`, driverTimeoutMs));
    expect(lines.filter((line) => !line.includes(' → ') || line.includes('hunter2'))).toEqual([]);
    return lines;
  };
}

describe.runIf(has('postgresql', 'initdb'))('PostgreSQL', () => {
  const read = served(servers.postgresql);
  const full = { tags: 'full' };

  async function expectScenario(command: string): Promise<void> {
    const lines = await read(command);
    // Some drivers quote all elements of an array, and pg gives no types.
    const inserts = lines
      .filter((line) => line.startsWith(env.INSERT))
      .map((line) =>
        line
          .slice(env.INSERT.length)
          .replaceAll(/"(\w)"/g, '$1')
          .replace("'true'", 'true'),
      );
    const row = listOf(([, literal], i) => `c${i}=${literal}`);
    // psycopg and JDBC prepare a statement after its fifth use.
    expect(inserts).toEqual(
      Array(7).fill(` [${listOf(([, literal]) => literal)}] → INSERT 1: ${row}`),
    );
    expect(lines.slice(-5)).toEqual([
      expect.stringContaining('INSERT INTO once VALUES ($1) [1] → !23505: duplicate key'),
      expect.stringMatching(/^COPY .* → COPY 1$/i),
      expect.stringMatching(/^BEGIN;? → BEGIN/),
      'DELETE FROM once WHERE n > $1 [0] → DELETE 2 (open)',
      expect.stringMatching(/^COMMIT;? → COMMIT$/),
    ]);
  }

  test.each(['pg', 'postgres'])('reads %s', (driver) =>
    expectScenario(`node clients.js ${driver}`),
  );

  test.runIf(hasProgram('python', 'python3'))('reads psycopg and asyncpg', full, async () => {
    await run('python3 -m pip install --quiet --no-compile --target python -r requirements.txt');
    for (const driver of ['psycopg', 'asyncpg', 'asyncpg-uncached'])
      await expectScenario(`python3 clients.py ${driver}`);
  });

  test.runIf(has('go', 'go'))('reads pgx', full, async () => {
    await run('go build -buildvcs=false -o client');
    for (const mode of ['cache_statement', 'cache_describe', 'describe_exec'])
      await expectScenario(`./client ${mode}`);
  });

  test.runIf(has('java', 'javac') && has('java', 'mvn'))('reads JDBC', full, async () => {
    await run(
      'mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies',
    );
    await expectScenario('java -XX:-UsePerfData -cp target/dependency/* Client.java');
  });
});

describe.runIf(has('mysql', 'mariadbd'))('MariaDB', () => {
  const read = served((place) =>
    servers.mariadb({
      ...place,
      serve: (port, command) => place.serve(port, `${command} --max-allowed-packet=64M`),
    }),
  );
  const row = (fraction: string): string =>
    `n=-117, s='it''s é', d=1.50, at='2024-02-29 03:04:05.${fraction}', day='2024-02-29', span='-25:00:01', b=1`;
  const select = `SELECT * FROM t WHERE n = ? OR s = '?' [-117] → ${row('25')}`;

  test.each([
    ['mysql2', []],
    [
      'mariadb',
      [
        'INSERT INTO t VALUES (?) [2] → 2 rows',
        "SELECT n, '?' AS s FROM t WHERE n > ? [1] → 2 rows: n=2, s='?'; n=3, s='?'",
      ],
    ],
  ])('reads %s', async (driver, more) => {
    const lines = await read(`node clients.js ${driver}`);
    expect(lines.filter((line) => !/^(?:SET|USE|CREATE|SELECT @@)/i.test(line))).toEqual([
      expect.stringMatching(/\[-117, 'it''s é', 1.5\] → 1 row$/),
      expect.stringContaining("→ !1062: Duplicate entry '-117'"),
      select,
      select,
      `SELECT * FROM t → ${row('250000')}`,
      "LOAD DATA LOCAL INFILE 'rows' INTO TABLE t (n) → 300 rows (open)",
      "SELECT ? AS huge, 1 AS n ['…'] → huge='…', n='…' (open)",
      expect.stringContaining("→ huge='…'; 0 rows (open)"),
      'COMMIT → OK',
      ...more,
    ]);
  });
});

describe.runIf(has('redis', 'redis-server'))('Redis', () => {
  const read = served(servers.redis);

  test.each([
    ['ioredis', []],
    ['resp2', []],
    ['resp3', ["SUBSCRIBE c → ['subscribe', 'c', 1]", 'PUBLISH c m → 1', 'INCR n → 2']],
  ])('reads %s', async (driver, more) => {
    const lines = await read(`node clients.js ${driver}`);
    expect(lines.slice(lines.indexOf('FLUSHALL → OK') + 1)).toEqual([
      'AUTH → !WRONGPASS',
      "SET s 'it''s é' → OK",
      'INCR s → !ERR value is not an integer or out of range',
      "MGET s x → ['it''s é', nil]",
      'MULTI → OK',
      "SET huge '…' → QUEUED",
      'GET huge → QUEUED',
      "EXEC → [OK, '…']",
      "SUBSCRIBE a b → ['subscribe', 'b', 2]",
      expect.stringMatching(/^UNSUBSCRIBE → \['unsubscribe', '[ab]', 0\]$/),
      'INCR n → 1',
      ...more,
    ]);
  });
});
