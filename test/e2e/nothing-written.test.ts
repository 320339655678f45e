/** A login that fails with status 200 lets every action succeed without an effect. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readVerdict } from '../../src/store/read-run.ts';
import { commandsIn, databaseProject, hasDatabases } from '../support/database-project.ts';

const server = `
const db = new (require('pg').Pool)({ connectionString: 'postgres://postgres@db/postgres' });
const server = require('node:http').createServer(async ({ url, headers }, response) => {
  await db.query('SELECT 1');
  if (url === '/login/ann') response.setHeader('set-cookie', 'user=ann; Path=/');
  if (url === '/notes' && headers.cookie)
    await db.query('INSERT INTO notes VALUES ($1)', [headers.traceparent]);
  response.end('a page');
});
db.query('CREATE TABLE notes (trace text)').then(() => server.listen(3000));`;

const config = `
import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';
const api = { command: ['node', 'form.cjs'], dependsOn: ['db'], ports: { client: 3000 } };
const as = (user) => defineWorkload({
  login: ({ http }) => http.post('/login/' + user),
  actions: { note: ({ http }) => http.post('/notes') },
  invariants: { 'actions send traceparent': 'SELECT 1 FROM notes WHERE trace IS NULL' },
});
export default defineConfig({
  systems: { form: defineSystem({ roles: { db: postgres(), api } }) },
  workloads: { member: as('ann'), stranger: as('bob') },
});`;

test.runIf(hasDatabases())(
  'only actions that wrote nothing get a warning',
  { tags: 'full' },
  async () => {
    using project = await databaseProject('basic-drivers');
    writeFileSync(join(project.folder, 'form.cjs'), server);
    writeFileSync(join(project.folder, 'form.config.ts'), config);
    const { run, latest } = commandsIn(() => project);
    const flags =
      '--config form.config.ts --system form --nemesis none --time-limit 1 --operation-timeout-ms 10000';
    for (const workload of ['stranger', 'member']) {
      const { exitCode, all } = await run(`${flags} --workload ${workload}`);
      expect(exitCode, all).toBe(0);
      const isWarned = readVerdict(latest()).findings.some(
        ({ type }) => type === 'nothing-written',
      );
      expect(isWarned, all).toBe(workload === 'stranger');
      expect(all.includes('dsp saw no write')).toBe(isWarned);
    }
  },
);
