import { createConnection, type Connection } from 'mysql2/promise';
import { beforeAll, describe, expect, test } from 'vitest';
import { hasDatabases } from '../../../../test/support/database-project.ts';
import { installedMariadb, startServer } from '../../../../test/support/driver-servers.ts';
import {
  accounts,
  db,
  expectRestores,
  testSqlState,
  type Opened,
  type Session,
} from './state.fixture.ts';
import { openState } from './state.ts';

const odd = "`a``b' ?é`";
const note = `CREATE TRIGGER note BEFORE INSERT ON children FOR EACH ROW
  BEGIN INSERT INTO audit VALUES ('it''s \\\\ $1'); SET NEW.v = NEW.v + 1; END`;
const schema = `CREATE TABLE ${odd} (\`select\` int, v text CHARSET utf8mb4, j json, f float, d double, b blob, bits bit(64), e enum('a', 'b'), s set('a', 'b'), p point, y year, z int(5) zerofill, t datetime(6), never timestamp NULL);
  INSERT INTO ${odd} VALUES (1, '😀,''', '{"a": 1.5}', 1.2345678, 1e300 / 3, X'00ff', ~0, 'b', 'a,b', POINT(1, 2), 2020, 7, NOW(6), NULL);
  CREATE TABLE parents (name varchar(9) CHARSET latin1 PRIMARY KEY, n int UNIQUE, twice int AS (n * 2));
  CREATE TABLE children (name varchar(9) CHARSET latin1, n int UNIQUE, v int DEFAULT 0, PRIMARY KEY (n, name),
    FOREIGN KEY (name) REFERENCES parents (name) ON DELETE CASCADE ON UPDATE CASCADE);
  CREATE TABLE tree (id int AUTO_INCREMENT PRIMARY KEY, up int, n int,
    FOREIGN KEY (up) REFERENCES tree (id) ON DELETE CASCADE, FOREIGN KEY (n) REFERENCES children (n) ON DELETE CASCADE);
  CREATE TABLE tags (id int, FOREIGN KEY (id) REFERENCES tree (id) ON DELETE SET NULL);
  CREATE TABLE stamps (t timestamp(3) PRIMARY KEY DEFAULT '2020-01-01 00:00:00.5', n int, changed datetime(6) ON UPDATE NOW(6));
  CREATE TABLE audit (v text); CREATE TABLE plain (n int PRIMARY KEY) ENGINE MyISAM; ${note};
  CREATE TRIGGER keep BEFORE DELETE ON audit FOR EACH ROW SIGNAL SQLSTATE '45000';
  INSERT INTO parents (name, n) VALUES ('é1', 1), ('é2', 2); INSERT INTO children (name, n) VALUES ('É1', 1), ('é2 ', 2);
  INSERT INTO tree VALUES (1, NULL, 1), (2, 1, NULL), (3, 2, 2); INSERT INTO tags VALUES (3), (3);
  INSERT INTO stamps (n) VALUES (1); SET time_zone = '+09:00'`;

const writes = [
  `UPDATE ${odd} SET \`select\` = #b LIMIT 1`,
  `INSERT INTO ${odd} SELECT * FROM ${odd} LIMIT 1`,
  `TRUNCATE ${odd}`,
  "REPLACE INTO parents (name, n) VALUES ('é#a', #a)",
  "UPDATE parents SET name = 'É#b' WHERE n = #a",
  'UPDATE parents SET n = -n; UPDATE parents SET n = 3 + n',
  'DELETE FROM parents WHERE n = #a',
  "INSERT INTO children (name, n) VALUES ('é#a', #b) ON DUPLICATE KEY UPDATE v = v + 1",
  "UPDATE children SET name = 'é#a'",
  'INSERT INTO tree VALUES (#b, #a, NULL)',
  'UPDATE tree SET n = #a WHERE id = #b',
  'DELETE FROM tree WHERE id = #a',
  'UPDATE stamps SET n = #b',
  'BEGIN; INSERT INTO plain VALUES (#a); DELETE FROM parents; ROLLBACK',
];

describe.runIf(hasDatabases())('the state of MariaDB', () => {
  let url: string;
  beforeAll(async () => {
    const server = await startServer(installedMariadb);
    url = `mysql://root@127.0.0.1:${server.members['localhost']!.port}`;
    return () => server[Symbol.asyncDispose]();
  });

  async function open(setUp: string): Promise<Opened> {
    await using stack = new AsyncDisposableStack();
    const connections = stack.adopt([] as Connection[], (all) =>
      all.forEach((each) => each.destroy()),
    );
    const connect = async (first = ''): Promise<Session> => {
      const connection = await createConnection({
        uri: url,
        multipleStatements: true,
        dateStrings: true,
      });
      connections.push(connection.on('error', () => {}));
      const sql = async (text: string) =>
        (await connection.query(text))[0] as Record<string, unknown>[];
      await sql(`${first} USE shop`);
      return Object.assign(sql, { id: connection.threadId });
    };
    const drops = ['shop', 'b', 'a', '_dsp'].map((name) => `DROP DATABASE IF EXISTS ${name};`);
    const sql = await connect(`${drops.join('')} CREATE DATABASE shop;`);
    await sql(setUp);
    const state = stack.use(await openState([{ node: db, url }]));
    return Object.assign(stack.move(), { state, sql, connect, url });
  }

  testSqlState(open);

  test('restores all rows after random writes, at nested checkpoints', async () => {
    await using opened = await open(schema);
    const all = [odd, 'parents', 'children', 'tree', 'tags', 'stamps', 'audit', 'plain'].map(
      (name) => `SELECT * FROM ${name};`,
    );
    const dump = async () =>
      (await opened.sql(`${all.join('')} SELECT f + 0e0 FROM ${odd}`))
        .flat()
        .map((row) => JSON.stringify(row))
        .toSorted();
    await expectRestores(opened, writes, dump);
  });

  test("the user's trigger fires only for the service, also if it is created again", async () => {
    await using opened = await open(schema);
    await opened.sql(`DROP TRIGGER note; ${note}; DELETE FROM children`);
    await opened.state.reset();
    await opened.sql("INSERT INTO children VALUES ('é1', 7, 0)");
    expect(await opened.state.changes()).toEqual([
      { table: 'audit', after: { v: "it's \\ $1" } },
      { table: 'children', after: { name: 'é1', n: 7, v: 1 } },
    ]);
  });

  test('sees who waits for a named lock', async () => {
    await using opened = await open(accounts);
    const other = await opened.connect();
    await opened.sql("DO GET_LOCK('a', 0)");
    const waiting = other("DO GET_LOCK('a', 100)");
    await expect.poll(() => opened.state.isBlocked(db, other.id), { timeout: 60_000 }).toBe(true);
    await Promise.all([waiting, opened.sql("DO RELEASE_LOCK('a')")]);
  });
});
