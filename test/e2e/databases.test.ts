/** The ready-made roles on the installed servers, with the servers' own clients as drivers. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import { launcher } from '../support/dsp.ts';
import { isAvailable, type Need } from '../support/needs.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const has = (need: Need, program: string): boolean =>
  isAvailable(need, installedPaths(program).length > 0 ? undefined : `${program} is missing`);

/** It must arrive unchanged through URLs, shells and SQL. */
const password = JSON.stringify(`it's a "p\\$w@/"`);

const servers = [
  {
    name: 'PostgreSQL',
    isInstalled: has('postgresql', 'postgres'),
    role: `postgres({ init: ['schema.sql', 'seed.sh'], user: 'app', password: ${password} })`,
    client: `(text) => ['psql', '-XAtq', nodes.db.url, '-c', text]`,
  },
  {
    name: 'MySQL',
    isInstalled: has('mysql', 'mysqld'),
    role: `mysql({ init: ['schema.sql', 'seed.sh'], user: 'app', password: ${password}, database: 'app' })`,
    client: `(text) => ['mysql', '--no-defaults', '-h' + host, '-P' + port, '-uapp', '-p' + ${password}, 'app', '-Ne', text]`,
  },
  {
    name: 'Redis',
    isInstalled: has('redis', 'redis-server'),
    role: `redis({ settings: { requirepass: ${password}, appendonly: 'yes', appendfsync: 'always' } })`,
    client: `(text) => ['redis-cli', '-e', '-u', nodes.db.url.replace('//', '//default'), ...text.split(' ')]`,
    add: '`SADD ${set} ${element}`',
    read: '`SMEMBERS ${set}`',
  },
];

const configOf = ({
  role,
  client = '() => []',
  add = "`INSERT INTO seeded VALUES ('${set}', ${element})`",
  read = "`SELECT element FROM seeded WHERE name = '${set}'`",
}: Pick<(typeof servers)[number], 'role'> & Partial<(typeof servers)[number]>): string => `
  import { execFile } from 'node:child_process';
  import { promisify } from 'node:util';
  import { defineConfig, defineSystem, mysql, postgres, redis } from 'dsp-harness';
  const store = defineSystem({
    roles: { db: ${role} },
    offers: ['add-to-set', 'read-set'],
    connect({ host, port }, { nodes }) {
      const run = async (text, signal) => {
        const [file, ...args] = (${client})(text);
        return (await promisify(execFile)(file, args, { signal })).stdout;
      };
      return {
        'add-to-set': async (set, element, signal) => void (await run(${add}, signal)),
        'read-set': async (set, signal) => ((await run(${read}, signal)).match(/\\d+/g) ?? []).map(Number),
      };
    },
  });
  export default defineConfig({
    systems: { store }, system: 'store', workload: 'set', concurrency: 2, rate: 20,
    timeLimit: 10, calmSeconds: [6, 6], faultSeconds: [0.3, 0.3], operationTimeoutMs: 5000,
  });`;

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject([]);
  vi.stubEnv('XDG_CACHE_HOME', project.elsewhere);
  project.write('schema.sql', 'CREATE TABLE elements (name varchar(40), element int);\n');
  // The clients only find their table if the script ran, after the schema.
  project.write(
    'seed.sh',
    `rename='ALTER TABLE elements RENAME TO seeded'
     if [ -n "$POSTGRES_DB" ]; then psql -c "$rename"; else mysql -uroot app -e "$rename"; fi`,
  );
  project.write('broken.sql', 'CREATE TABLE fine (a int);\n\nSELECT * FROM missing;\n');
});
afterAll(() => {
  vi.unstubAllEnvs();
  project[Symbol.dispose]();
});

const sharedMemory = (): readonly string[] =>
  readdirSync('/dev/shm').filter((name) => name.startsWith('PostgreSQL'));

for (const server of servers)
  test.runIf(server.isInstalled)(`${server.name} keeps its data through a kill`, async () => {
    const before = sharedMemory();
    project.write('dsp.config.ts', configOf(server));
    const { exitCode, stderr } = await project.dsp('test', '--nemesis', 'kill');
    expect(exitCode, stderr).toBe(0);
    const logs = ['stdout.log', 'stderr.log'].map((name) =>
      readFileSync(join(project.folder, 'results/latest/nodes/db', name), 'utf8'),
    );
    const starts = logs.join('').match(/ready (to accept|for) connections/gi);
    expect(starts?.length).toBeGreaterThan(1);
    // Another test file may be building a template, which has such memory for a few seconds.
    const added = () => sharedMemory().filter((name) => !before.includes(name));
    await expect.poll(added, { timeout: 60_000 }).toEqual([]);
  });

describe('one sentence names', () => {
  const [hasPostgres, hasMysql] = servers.map(({ isInstalled }) => isInstalled);
  const mistakes = [
    [
      'the line of an SQL error for PostgreSQL',
      hasPostgres,
      "postgres({ init: 'broken.sql' })",
      'the init file broken.sql failed at line 3: relation "missing" does not exist',
    ],
    [
      'the line of an SQL error for MySQL',
      hasMysql,
      "mysql({ init: 'broken.sql', database: 'app' })",
      "the init file broken.sql failed at line 3: Table 'app.missing' doesn't exist",
    ],
    ['a missing init file', true, "postgres({ init: 'gone.sql' })", 'gone.sql does not exist'],
    ['an unknown option', true, "postgres({ inti: 'schema.sql' })", 'has no option inti'],
  ] as const;

  for (const [title, canRun, role, sentence] of mistakes)
    test.runIf(canRun)(title, async () => {
      project.write('dsp.config.ts', configOf({ role }));
      const { exitCode, stderr } = await project.dsp('test');
      expect(stderr).toContain(sentence);
      expect(exitCode).toBe(64);
    });

  test.runIf(servers[2]!.isInstalled)('a server that is not installed', async () => {
    project.write('dsp.config.ts', configOf({ role: 'redis()' }));
    const hide = ['redis-server', 'valkey-server']
      .flatMap(installedPaths)
      .map((path) => `mount --bind /dev/null '${path}' && `);
    const inNamespace = ['--mount', '--map-root-user', 'sh', '-c', `${hide.join('')}exec "$@"`];
    const { exitCode, stderr } = await execa(
      'unshare',
      [...inNamespace, 'sh', process.execPath, launcher, 'test'],
      { cwd: project.folder, reject: false },
    );
    expect(stderr).toMatch(/neither Redis nor Valkey is installed\n.*apt-get install redis-server/);
    expect(exitCode).toBe(69);
  });
});
