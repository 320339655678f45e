/** Installed servers in place of the images of a Compose file, and their snapshots. */
import { globSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import { privateFolder } from '../../src/runtimes/leftovers/private-folder.ts';
import { isAvailable, type Need } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const has = (need: Need, program: string): boolean =>
  isAvailable(need, installedPaths(program).length > 0 ? undefined : `${program} is missing`);

/** It appends to a list without a lock, so its database's isolation decides whether it is right. */
const service = `
  const url = process.env.DATABASE_URL;
  async function session(use) {
    const isMysql = url.startsWith('mysql');
    const db = isMysql ? await require('mysql2/promise').createConnection({ uri: url, allowPublicKeyRetrieval: true }) : new (require('pg').Client)(url);
    db.on('error', () => {});
    if (!isMysql) await db.connect();
    return use((text) => db.query(text).then((result) => result.rows ?? result[0])).finally(() => db.end());
  }
  const handle = ({ method, url }) => session(async (sql) => {
    await sql('BEGIN');
    const [{ ids }] = await sql('SELECT ids FROM lists');
    if (method === 'GET') return ids.split('/').slice(1).map(Number);
    await new Promise((resolve) => setTimeout(resolve, 50));
    await sql("UPDATE lists SET ids = '" + ids + url + "'");
    await sql('COMMIT');
    return {};
  });
  if (process.argv[2] === 'migrate')
    session(async (sql) => {
      await sql("INSERT INTO lists VALUES ('')");
      await eval(process.env.ALSO);
      console.log('migrated');
    });
  else
    require('node:http').createServer((request, response) => {
      const reply = (status, body) => response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
      handle(request).then((body) => reply(200, body), (error) => reply(409, error.message));
    }).listen(3000);`;

const config = `
  import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
  const app = defineSystem({ compose: 'compose.yaml', clients: 'api' });
  const list = defineWorkload({
    system: app,
    actions: { add: ({ http, id }) => http.post('/' + id, {}) },
    once: { add: ({ http }) => http.get('/') },
  });
  export default defineConfig({
    systems: { app }, system: 'app', workloads: { list }, workload: 'list', nemesis: ['none'],
    concurrency: 3, rate: 40, timeLimit: 2, recoveryBoundSeconds: 5, operationTimeoutMs: 5000,
  });`;

const init = './init.sh:/docker-entrypoint-initdb.d/init.sh';
const postgres = {
  image: 'postgres:16',
  command: '-c config_file=/conf/postgresql.conf',
  environment: {
    POSTGRES_USER: 'root',
    POSTGRES_PASSWORD: 'secret',
    POSTGRES_DB: 'app',
    TABLE: 'lists',
  },
  volumes: [init, './conf:/conf'],
};
const mysql = (image: string) => ({
  image,
  environment: { MYSQL_ROOT_PASSWORD: 'secret', MYSQL_DATABASE: 'app', TABLE: 'lists' },
  volumes: [init, './conf:/etc/mysql/conf.d'],
});
const cache = {
  image: 'redis:7',
  command: ['sh', '-c', 'exec redis-server /conf/redis.conf --requirepass "$$KEY"'],
  environment: { KEY: 'two words' },
  volumes: ['./conf:/conf'],
};

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject(['pg', 'mysql2']);
  vi.stubEnv('XDG_CACHE_HOME', project.elsewhere);
  mkdirSync(join(project.folder, 'conf'));
  const files = {
    'dsp.config.ts': config,
    'app.cjs': service,
    Dockerfile: 'FROM node:26\nWORKDIR /app\nCOPY . .\nCMD ["node", "app.cjs"]\n',
    'init.sh': `create="CREATE TABLE $TABLE (ids text)"
      if [ -n "$POSTGRES_DB" ]; then psql -c "$create"; else mysql -uroot app -e "$create"; fi`,
    'conf/postgresql.conf':
      "data_directory = '/nowhere'\ndefault_transaction_isolation = 'repeatable read'\n",
    'conf/my.cnf': '[mysqld]\nskip-host-cache\nmysqlx_port=1\nlog-error=/nowhere/log\n',
    'conf/redis.conf': 'dir /nowhere\nlogfile /nowhere/log\nsave ""\n',
  };
  for (const [name, text] of Object.entries(files)) project.write(name, text);
});
afterAll(() => {
  vi.unstubAllEnvs();
  project[Symbol.dispose]();
});

let commands = 0;

/** `also` is more code for the migration job. */
function writeCompose(servers: { db: { image: string }; cache?: object }, also = '') {
  const scheme = servers.db === postgres ? 'postgres' : 'mysql';
  const environment = { DATABASE_URL: `${scheme}://root:secret@db/app`, ALSO: also };
  const built = { build: '.', environment, volumes: ['.:/app'] };
  const migrate = { ...built, command: 'node app.cjs migrate', depends_on: Object.keys(servers) };
  const api = {
    ...built,
    ports: [3000],
    depends_on: { migrate: { condition: 'service_completed_successfully' } },
  };
  project.write('compose.yaml', JSON.stringify({ services: { ...servers, migrate, api } }));
}

async function runTwice(...settings: Parameters<typeof writeCompose>) {
  writeCompose(...settings);
  const out = join(project.elsewhere, `results-${++commands}`);
  const dsp = project.dsp('test', '--repeat', '2', '--out', out);
  const { exitCode, stdout, stderr } = await dsp;
  expect(globSync(`${dsp.pid}:*`, { cwd: privateFolder() })).toEqual([]);
  const logs = globSync(`${out}/*/2*/nodes/migrate/stdout.log`).map((path) =>
    readFileSync(path, 'utf8'),
  );
  return {
    exitCode,
    output: stdout + stderr,
    migrations: logs.join('').match(/migrated/g)?.length,
  };
}

describe.runIf(hasNetworks && has('postgresql', 'postgres'))('PostgreSQL', () => {
  test(
    'gets its variables and configuration file, and is migrated once',
    { tags: 'full' },
    async () => {
      const { exitCode, output, migrations } = await runTwice({ db: postgres });
      expect([exitCode, migrations], output).toEqual([0, 1]);
      expect(output.match(/db: PostgreSQL \S+ stands in for postgres:16/g)).toHaveLength(2);
    },
  );

  test('leaves no snapshot when dsp is killed', async () => {
    writeCompose({ db: postgres });
    const dsp = project.dsp('test', '--repeat', '20', '--out', join(project.elsewhere, 'killed'));
    const found = (below: string) => globSync(`${dsp.pid}:*${below}`, { cwd: privateFolder() });
    await expect.poll(() => found('/*/db/PG_VERSION'), { timeout: 60_000 }).not.toEqual([]);
    dsp.kill('SIGKILL');
    await dsp;
    await expect.poll(() => found(''), { timeout: 30_000 }).toEqual([]);
  });

  test.runIf(has('redis', 'redis-server')).for([
    ['files changed', "require('node:fs').writeFileSync('key', '')"],
    ['migrate connected to cache', "require('node:net').connect(6379, 'cache').end()"],
    ['a copy would lack', "sql('ALTER TABLE lists SET UNLOGGED')"],
  ])('is migrated in each run after "%s"', { tags: 'full' }, async ([why, also]) => {
    const { exitCode, output, migrations } = await runTwice({ db: postgres, cache }, also);
    expect([exitCode, migrations], output).toEqual([0, 2]);
    expect(output).toContain(`migrate: no snapshot for later runs: ${why}`);
  });
});

describe.runIf(hasNetworks && has('mysql', 'mariadbd'))('MariaDB', { tags: 'full' }, () => {
  test('loses updates in place of mysql:8.4', async () => {
    const { exitCode, output, migrations } = await runTwice({ db: mysql('mysql:8.4') });
    expect([exitCode, migrations], output).toEqual([1, 1]);
    expect(output).toContain('stands in for mysql:8.4, with character_set_server=utf8mb4');
  });

  test('loses none in place of mariadb:11.8, and SET GLOBAL is not skipped', async () => {
    const also = "sql('SET GLOBAL max_connections = 99')";
    const { exitCode, output, migrations } = await runTwice({ db: mysql('mariadb:11.8') }, also);
    expect([exitCode, migrations], output).toEqual([0, 2]);
  });
});
