import pg from 'pg';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { condaPrograms, hasDatabases } from '../../../../test/support/database-project.ts';
import {
  postgresql,
  postgresqlWithStandby,
  startServer,
} from '../../../../test/support/driver-servers.ts';
import {
  accounts,
  db,
  expectRestores,
  testSqlState,
  type Opened,
  type Session,
} from './state.fixture.ts';
import { openState } from './state.ts';

const odd = `"Odd ""s'".U&"a.\\00e9"`;
const schema = `CREATE SCHEMA "Odd ""s'"; CREATE TYPE mood AS ENUM ('a', 'b');
  CREATE TABLE ${odd} ("select" int, gone int, v text, old json, f float8, r int[], b bytea, t timestamptz, i interval, m mood, p point, c money);
  ALTER TABLE ${odd} DROP gone;
  INSERT INTO ${odd} SELECT n / 2, E'"\\\\,(''é', 'null', 0.1::float8 + 0.2, '[2:3]={1,NULL}', '\\x00ff', '2020-02-03', '-1 day -2 hours', 'a', '(1,2)', 3 FROM generate_series(0, 7) n;
  CREATE TABLE parents (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, n int UNIQUE, twice int GENERATED ALWAYS AS (n * 2) STORED);
  CREATE TABLE children (id serial PRIMARY KEY, n int REFERENCES parents (n) ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE INITIALLY DEFERRED);
  CREATE TABLE parts (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
  CREATE TABLE low PARTITION OF parts FOR VALUES FROM (0) TO (3);
  CREATE TABLE high (v text, id int NOT NULL); ALTER TABLE parts ATTACH PARTITION high DEFAULT;
  CREATE TABLE base (n int); CREATE TABLE heir (m int) INHERITS (base); CREATE TABLE audit ();
  CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.audit DEFAULT VALUES; RETURN NULL; END';
  CREATE TRIGGER note AFTER INSERT OR DELETE ON children FOR EACH ROW EXECUTE FUNCTION note();
  CREATE TRIGGER note AFTER INSERT ON heir EXECUTE FUNCTION note(); ALTER TABLE heir ENABLE ALWAYS TRIGGER note;
  INSERT INTO parents (n) VALUES (1), (2); INSERT INTO parts VALUES (1, 'a'), (4, 'b');
  INSERT INTO base VALUES (1); INSERT INTO heir VALUES (1, 1);
  CREATE MATERIALIZED VIEW stale AS TABLE parents; CREATE UNIQUE INDEX ON stale (id);
  ALTER TABLE parents ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY few ON parents USING (n <> 3);
  CREATE ROLE service; GRANT USAGE ON SCHEMA public, "Odd ""s'" TO service;
  GRANT ALL ON ALL TABLES IN SCHEMA public, "Odd ""s'" TO service; GRANT ALL ON children_id_seq TO service;
  INSERT INTO parents (n) VALUES (3); INSERT INTO children (n) VALUES (1), (1), (2);
  SET ROLE service; SET timezone = 'Asia/Tokyo'; SET datestyle = 'SQL, DMY'; SET extra_float_digits = -3;
  SET intervalstyle = sql_standard; SET bytea_output = escape`;

const writes = [
  `UPDATE ${odd} SET "select" = #b WHERE "select" = #a`,
  `INSERT INTO ${odd} SELECT * FROM ${odd} WHERE "select" = #a LIMIT 1`,
  `UPDATE ${odd} SET old = '"\\u0000"', v = repeat(md5('#b'), 999), f = 'NaN' WHERE "select" = #a`,
  'INSERT INTO parents (n) VALUES (#b)',
  'UPDATE parents SET n = #b WHERE n = #a',
  'UPDATE parents SET n = -n; UPDATE parents SET n = 3 + n',
  'DELETE FROM parents WHERE n = #a',
  'INSERT INTO children (n) VALUES (#a)',
  "INSERT INTO parts VALUES (#a) ON CONFLICT (id) DO UPDATE SET v = '#b'",
  'UPDATE parts SET id = #b WHERE id = #a',
  'UPDATE base SET n = #b',
  'BEGIN; INSERT INTO heir VALUES (#a); SAVEPOINT s; DELETE FROM base; ROLLBACK TO s; COMMIT',
  'TRUNCATE parts, base; INSERT INTO base VALUES (#a)',
  'TRUNCATE parents CASCADE',
  'SET LOCAL ROLE postgres; REFRESH MATERIALIZED VIEW stale',
  'SET LOCAL ROLE postgres; REFRESH MATERIALIZED VIEW CONCURRENTLY stale',
];

const versions = [
  { name: 'the installed', path: hasDatabases() && process.env['PATH'] },
  { name: "conda's", path: condaPrograms() },
];

for (const { name, path } of versions)
  describe.runIf(path)(`the state of ${name} PostgreSQL`, () => testServerIn(`${path}`));

test.runIf(hasDatabases())('a standby has the restored rows when the reset ends', async () => {
  await using stack = new AsyncDisposableStack();
  const { members } = stack.use(await startServer(postgresqlWithStandby));
  const urls = Object.values(members).map(
    ({ port }) => `postgres://postgres@127.0.0.1:${port}/postgres`,
  );
  const [primary, standby] = urls.map((url) =>
    stack.adopt(
      new pg.Pool({ connectionString: url }).on('error', () => {}),
      (pool) => pool.end(),
    ),
  );
  await primary!.query(accounts);
  const state = stack.use(await openState(urls.map((url) => ({ node: db, url }))));
  const rowsAtStandby = async () => (await standby!.query('TABLE accounts')).rowCount;
  await primary!.query('DELETE FROM accounts');
  await expect.poll(rowsAtStandby, { timeout: 60_000 }).toBe(0);
  await state.reset();
  expect(await rowsAtStandby()).toBe(2);
});

function testServerIn(path: string): void {
  let url: string;
  beforeAll(async () => {
    vi.stubEnv('PATH', `${path}:${process.env['PATH']}`);
    const server = await startServer(postgresql).finally(() => vi.unstubAllEnvs());
    url = `postgres://postgres@127.0.0.1:${server.members['localhost']!.port}/`;
    return () => server[Symbol.asyncDispose]();
  });

  /** The tables are in another database than the one that the state's URL names. */
  async function open(setUp: string): Promise<Opened> {
    await using stack = new AsyncDisposableStack();
    const connect = async (database = 'shop'): Promise<Session> => {
      const client = new pg.Client(url + database).on('error', () => {});
      await client.connect();
      clients.push(client);
      const sql = async (text: string) =>
        [await client.query<Record<string, unknown>>(text)].flat().at(-1)!.rows;
      return Object.assign(sql, (await sql('SELECT pg_backend_pid() id'))[0] as { id: number });
    };
    const clients = stack.adopt(
      [] as pg.Client[],
      async (all) => void (await Promise.all(all.map((each) => each.end()))),
    );
    const admin = await connect('postgres');
    await admin('DROP SCHEMA IF EXISTS _dsp CASCADE');
    for (const name of ['shop', 'a']) await admin(`DROP DATABASE IF EXISTS ${name} (FORCE)`);
    await admin('CREATE DATABASE shop');
    const sql = await connect();
    await sql(setUp);
    const state = stack.use(await openState([{ node: db, url: `${url}postgres` }]));
    return Object.assign(stack.move(), { state, sql, connect, url: `${url}postgres` });
  }

  testSqlState(open);

  test('a large reset fails if the rows do not come back as they were', async () => {
    await using opened = await open(`CREATE FUNCTION dice(int) RETURNS float8 IMMUTABLE
        LANGUAGE plpgsql AS 'BEGIN RETURN random(); END';
      CREATE TABLE items (n int, luck float8 GENERATED ALWAYS AS (dice(n)) STORED);
      INSERT INTO items SELECT generate_series(1, 300)`);
    await opened.sql('DELETE FROM items');
    await expect(opened.state.reset()).rejects.toThrow('differs after it was restored');
  });

  test('restores all rows after random writes, at nested checkpoints', async () => {
    await using opened = await open(schema);
    const admin = await opened.connect();
    const all = [odd, 'parents', 'children', 'parts', 'base', 'heir', 'audit', 'stale'].map(
      (name) => `SELECT tableoid, (x.*)::text FROM ${name} x`,
    );
    await expectRestores(opened, writes, () => admin(`${all.join(' UNION ALL ')} ORDER BY 1, 2`));
    await opened.sql("UPDATE parts SET v = 'c'");
    expect((await opened.state.changes()).map(({ table }) => table)).toEqual(['parts', 'parts']);
  });

  test.each([
    [
      'a check that calls an unqualified function',
      `CREATE FUNCTION top() RETURNS int LANGUAGE sql AS 'SELECT 9';
       CREATE FUNCTION fits(n int) RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN n < top(); END';
       ALTER TABLE t ADD CHECK (fits(n))`,
      'UPDATE t SET n = 2',
      'INSERT INTO t VALUES (9)',
    ],
    [
      'a row that breaks a NOT VALID check',
      'ALTER TABLE t ADD CHECK (n > 1) NOT VALID',
      'UPDATE t SET n = 2',
      'INSERT INTO t VALUES (1)',
    ],
    [
      'a publication and no key',
      'CREATE PUBLICATION p FOR ALL TABLES',
      'INSERT INTO t VALUES (2)',
      'DELETE FROM t',
    ],
  ])('restores a table with %s, whose rules stay', async (_, setUp, write, forbidden) => {
    await using opened = await open(`CREATE TABLE t AS SELECT 1 n; ${setUp}`);
    for (let round = 0; round < 2; round++) {
      await opened.sql(write);
      await opened.state.reset();
      expect(await opened.sql('TABLE t')).toEqual([{ n: 1 }]);
      await expect(opened.sql(forbidden)).rejects.toThrow(/check constraint|replica identity/);
    }
  });

  test('hands out no id twice after RESTART IDENTITY', async () => {
    await using opened = await open('CREATE TABLE t (id serial); INSERT INTO t DEFAULT VALUES');
    await opened.sql('TRUNCATE t RESTART IDENTITY');
    await opened.state.reset();
    expect(await opened.sql('INSERT INTO t DEFAULT VALUES; TABLE t')).toEqual([
      { id: 1 },
      { id: 2 },
    ]);
  });

  test('refuses to continue after writes with its triggers disabled', async () => {
    await using opened = await open(accounts);
    await opened.sql(
      'ALTER TABLE accounts DISABLE TRIGGER ALL; DELETE FROM accounts; ALTER TABLE accounts ENABLE TRIGGER ALL',
    );
    await expect(opened.state.reset()).rejects.toThrow('public.accounts');
  });

  test('adds no serialization failure, and shortens the wait for a deadlock', async () => {
    await using opened = await open(`${accounts}; CREATE TABLE others AS TABLE accounts`);
    const first = opened.sql;
    const second = await opened.connect();
    for (const sql of [first, second]) await sql('BEGIN ISOLATION LEVEL SERIALIZABLE');
    for (const end of ['', 'COMMIT']) {
      await first(`UPDATE accounts SET n = n + 1; ${end}`);
      await opened.state.changes();
      await second(`UPDATE others SET n = n + 1; ${end}`);
    }
    expect(await opened.state.changes()).toHaveLength(6);
    expect(await first('SHOW deadlock_timeout')).toEqual([{ deadlock_timeout: '1ms' }]);
  });

  test('keeps its log small after a large change', async () => {
    await using opened = await open('CREATE TABLE t AS SELECT generate_series(1, 10000) n');
    await opened.sql('UPDATE t SET n = -n');
    await opened.state.reset();
    await opened.state.reset();
    expect(await opened.sql("SELECT sum(n), pg_relation_size('_dsp.log') size FROM t")).toEqual([
      { sum: '50005000', size: '0' },
    ]);
  });
}
