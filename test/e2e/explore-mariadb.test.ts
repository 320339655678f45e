/** `dsp explore` on MariaDB, with a service whose account is not root. */
import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandsIn, hasDatabases } from '../support/database-project.ts';
import { ownProject } from '../support/own-project.ts';

test.runIf(hasDatabases())('finds a lost update on MariaDB, and passes its fix', async () => {
  using project = await ownProject(['mysql2']);
  cpSync('test/fixtures/databases/tickets', project.folder, { recursive: true });
  project.write('package.json', '{"type":"module"}');
  const { start } = commandsIn(() => project);
  const bug = await start(['explore', '--only', 'sell+sell']);
  expect(bug.exitCode, bug.all).toBe(1);
  expect(bug.all).toContain('shows.seats');
  const fix = await start(['explore', '--option', 'fixed=true']);
  expect(fix.exitCode, fix.all).toBe(0);
});

const server = `
const pool = require('mysql2/promise').createPool('mysql://root@db/shop');
async function transfer(db, rollsBack) {
  try {
    await db.query('BEGIN');
    await db.query('UPDATE wallets SET balance = balance - 1 WHERE id = 1');
    await db.query('UPDATE wallets SET balance = balance + 1 WHERE id = 2');
    await db.query('COMMIT');
  } catch (error) {
    if (error.errno !== 1205 && error.errno !== 1213) throw error;
    if (rollsBack) await db.query('ROLLBACK');
    await transfer(db, rollsBack);
  }
}
const routes = {
  '/careless': (db) => transfer(db, false),
  '/careful': (db) => transfer(db, true),
  '/deposit': (db) => db.query('CALL deposit()'),
};
require('node:http').createServer(async ({ url }, response) => {
  const db = await pool.getConnection();
  await routes[url]?.(db).catch(() => (response.statusCode = 500));
  db.destroy();
  response.end();
}).listen(3000);`;

const config = `
import { defineConfig, defineSystem, defineWorkload, mysql } from 'dsp-harness';
const api = { command: ['node', 'server.cjs'], dependsOn: ['db'], ports: { client: 3000 } };
const shop = defineSystem({ roles: { db: mysql({ database: 'shop' }), api } });
const post = (name) => [name, ({ http }) => http.post('/' + name)];
const work = defineWorkload({
  async setUp({ sql }) {
    await sql('CREATE TABLE wallets (id int PRIMARY KEY, balance int)');
    await sql('INSERT INTO wallets VALUES (1, 0), (2, 0)');
    await sql('CREATE PROCEDURE deposit() BEGIN SELECT balance INTO @old FROM wallets WHERE id = 1; ' +
      'UPDATE wallets SET balance = @old + 1 WHERE id = 1; END');
  },
  actions: Object.fromEntries(['careless', 'careful', 'deposit'].map(post)),
});
export default defineConfig({ systems: { shop }, workloads: { work }, system: 'shop', workload: 'work' });`;

test.runIf(hasDatabases())(
  'finds a retry without ROLLBACK after a lock timeout, and a race inside a procedure',
  { tags: 'full' },
  async () => {
    using project = await ownProject(['mysql2']);
    project.write('server.cjs', server);
    project.write('dsp.config.mjs', config);
    const { stdout, stderr } = await project.dsp(
      'explore',
      '--only',
      'careless,careful,deposit+deposit',
    );
    expect(stdout, stderr).toContain('careless took effect twice after error 1205');
    expect(stdout).toMatch(/violation +deposit\+deposit/);
    expect(stdout).toMatch(/passed +careful/);
  },
);
