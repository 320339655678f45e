/** Real databases under the simulator. `DSP_TEST_SIZE=100` makes 100 seeds of each. */
import { globSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import {
  commandsIn,
  databaseProject,
  expectLostUpdate,
  expectRepeatable,
  hasDatabases,
} from '../support/database-project.ts';
import type { OwnProject } from '../support/own-project.ts';
import { processesIn } from '../support/processes-in.ts';

let project: OwnProject;
const words = (text: string): string[] => text.split(' ');
const commands = commandsIn(() => project);
const { start, run, lines } = commands;
const alone = '--config servers.config.ts --system';

const runScript = (system: string, statements: readonly string[], more = '') => {
  const load = '--concurrency 1 --time-limit 0.1 --operation-timeout-ms 3000000';
  const flags = `${alone} ${system} --workload script --nemesis none ${load}${more}`;
  return run(flags, { SCRIPT: JSON.stringify(statements) });
};

/** The results of the statements, when they first ran. */
async function resultsOf(system: string, ...statements: readonly string[]): Promise<unknown[]> {
  const { all } = await runScript(system, statements);
  const first = lines('history.jsonl').find((line) => /"type":"ok","f":"script"/.test(line));
  expect(first, all).toBeDefined();
  return JSON.parse(first!).value;
}

describe.skipIf(!hasDatabases())('a database in the simulator', () => {
  beforeAll(async () => void (project = await databaseProject('basic-drivers')), 600_000);
  afterAll(() => project[Symbol.dispose]());

  test.for([
    ['postgres', 'PostgreSQL'],
    ['redis', 'Redis'],
    ['mysql', 'MariaDB'],
  ] as const)('repeats its runs under faults: %s, %s', { timeout: 1_800_000 }, ([system, name]) =>
    expectRepeatable(commands, system, name),
  );

  test('PostgreSQL has virtual timeouts, a template of the same day, and large results', async () => {
    expect(
      await resultsOf(
        'postgres',
        "SELECT now() - made BETWEEN '0 s' AND '2 min' AS fresh FROM stamps",
        'SELECT pg_sleep(100)',
        "SET statement_timeout = '60 s'",
        'SELECT pg_sleep(100)',
        "SELECT 1 AS one FROM (SELECT repeat('x', 3000000)) AS large; SELECT inet_client_addr()",
      ),
    ).toEqual([
      [{ fresh: true }],
      [{ pg_sleep: '' }],
      [],
      ['canceling statement due to statement timeout', null],
      [{ inet_client_addr: '10.0.1.1' }],
    ]);
  });

  test('keys of Redis expire, and MariaDB sleeps, in virtual time', async () => {
    const commands = ['SET|a|1|EX|60', 'BLPOP|b|59', 'GET|a', 'BLPOP|b|2', 'GET|a'];
    expect(await resultsOf('redis', ...commands)).toEqual(['OK', null, '1', null, null]);
    const age = 'SELECT TIMESTAMPDIFF(MINUTE, made, NOW()) AS minutes FROM stamps';
    expect((await resultsOf('mysql', 'DO SLEEP(600)', age))[1]).toEqual([{ minutes: 11 }]);
  });

  test.each(['pg', 'mysql2', 'ioredis'])(
    'keeps what %s has committed through kills',
    async (driver) => {
      const { exitCode, all } = await run(
        `--system with-${driver} --nemesis kill --option kill.target=db`,
      );
      expect(exitCode, all).toBe(0);
      const recoveries = /automatic recovery|crash recovery|DB loaded from/i;
      expect(lines('nodes/db/stderr.log').join('\n')).toMatch(recoveries);
    },
  );

  test('has a wrong now() while its clock is wrong, and only then', async () => {
    const largestErrorMs = async (nemesis: string): Promise<number> => {
      const flags = `--rate 50 --option sim.conditions=calm --nemesis ${nemesis}`;
      await run(`${alone} postgres --workload postgres-mix ${flags}`);
      const errors = lines('history.jsonl').flatMap((line) => {
        const now = /"now":"([^"]+)"/.exec(line)?.[1];
        const trueMs = Date.UTC(2000, 0, 1) + JSON.parse(line).timeNs / 1e6;
        return now === undefined ? [] : [Math.abs(Date.parse(now) - trueMs)];
      });
      expect(errors).not.toEqual([]);
      return Math.max(...errors);
    };
    expect(await largestErrorMs('none')).toBeLessThan(10);
    expect(await largestErrorMs('clock --option clock.mode=offset')).toBeGreaterThan(15);
  });

  test('loses what was committed when its disk is emptied', async () => {
    const flags = '--nemesis kill --option kill.target=db --option kill.disk=empty';
    const { exitCode, all } = await run(
      `--system with-ioredis ${flags} --recovery-bound-seconds 3`,
    );
    expect([exitCode, all]).toEqual([1, expect.stringContaining('acknowledged and is lost')]);
  });

  test.each(['mysql2', 'ioredis'])(
    'shows the statements of a lost update through %s, and no password',
    (driver) => expectLostUpdate(commands, driver),
  );

  test('a lost update through pg shows its statements, shrinks to two requests and replays', async () => {
    await expectLostUpdate(commands, 'pg');
    const { all } = await start(words('shrink latest --quiet'));
    expect(all).toMatch(/after +0 faults, [0-2] operations?,/);
    expect(lines('history.jsonl').filter((line) => line.includes('"invoke"')).length).toBeLessThan(
      8,
    );
    expect((await start(words('replay latest --quiet'))).all).toContain('the same byte for byte');
  });

  test.each([
    [
      'postgres',
      'WITH RECURSIVE r AS (SELECT 1 UNION ALL TABLE r) SELECT count(*) FROM r',
      /db \(PostgreSQL .*\) has been computing for 1 s without a pause, for WITH RECURSIVE/,
    ],
    ['redis', 'EVAL|while true do end|0', /has been computing for 1 s without a pause, for EVAL/],
    ['postgres', "COPY stamps TO PROGRAM 'true'", /runs a shell command, for COPY stamps/],
  ])('ends without a verdict when %s gets %s', async (system, statement, message) => {
    const { exitCode, all } = await runScript(system, [statement], ' --option sim.busy-seconds=1');
    expect([exitCode, all]).toEqual([64, expect.stringMatching(message)]);
    expect(all).toContain('--runtime process');
  });

  test('has no faults of disks, and --nemesis all leaves them out', async () => {
    const { exitCode, all } = await run('--system with-pg --nemesis power-loss');
    expect([exitCode, all]).toEqual([64, expect.stringContaining('--runtime process')]);
    const planned = await start(words('campaign --system with-pg --nemesis all --dry-run'));
    expect(planned.all).toContain('lost-reply');
    expect(planned.all).not.toMatch(/disk|power/);
  });

  test('needs a compiler, and says so', async () => {
    const [bin, cache] = ['bin', 'cache'].map((name) => join(project.elsewhere, name)) as [
      string,
      string,
    ];
    mkdirSync(bin);
    symlinkSync(installedPaths('redis-server')[0]!, join(bin, 'redis-server'));
    const { exitCode, all } = await run(`${alone} redis --workload redis-mix`, {
      PATH: bin,
      XDG_CACHE_HOME: cache,
    });
    expect([exitCode, all]).toEqual([
      69,
      expect.stringMatching(/needs a C compiler.*\n.*--runtime process/),
    ]);
  });

  test('leaves no process and no folder when dsp is killed', async () => {
    const temporary = join(project.elsewhere, 'tmp');
    mkdirSync(temporary);
    const args = words(`test ${alone} postgres --workload postgres-mix --time-limit 3000`);
    const running = start(args, { TMPDIR: temporary });
    const servers = (): string[] => globSync(`${temporary}/*/*/data/postmaster.pid`);
    await vi.waitUntil(() => servers().length > 0, { timeout: 120_000 });
    const folder = join(servers()[0]!, '../..');
    expect(processesIn(folder).length).toBeGreaterThan(1);
    running.kill('SIGKILL');
    await running;
    await vi.waitUntil(() => processesIn(folder).length === 0, { timeout: 60_000 });
    expect(globSync(`${temporary}/*/*.folder-*`)).toEqual([]);
  });
});
