/** `error-reply` and `failover` against a service that mishandles errors, and its correct twin. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { readWireLog } from '../../src/store/wire-log.ts';
import { commandsIn, hasDatabases } from '../support/database-project.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

describe.runIf(hasDatabases())('injected errors', () => {
  let project: OwnProject;
  beforeAll(async () => {
    project = await ownProject(['pg']);
    cpSync('test/fixtures/databases/errors', project.folder, { recursive: true });
    project.write('package.json', '{"type":"module"}');
    return () => project[Symbol.dispose]();
  });
  const { run, latest, lines } = commandsIn(() => project);
  const simulated = '--runtime sim --no-shrink --option sim.conditions=calm';
  const full = { tags: 'full' };

  async function expectErrorReplyFinds(bug: string, story: RegExp): Promise<void> {
    const { exitCode, all } = await run(`${simulated} --nemesis error-reply --option bug=${bug}`);
    expect(exitCode, all).toBe(1);
    expect(all).toMatch(story);
    const log = readWireLog(latest())!.between(0, Infinity);
    const failed = log.filter(({ from, isError }) => from === 'api' && isError);
    expect(log.filter(({ injectedBy }) => injectedBy)).toEqual(failed);
    expect(log.filter(({ isReplyLost }) => isReplyLost)).toEqual([]);
  }

  test('error-reply finds a retry without a key, and says what dsp did', () =>
    expectErrorReplyFinds(
      'no-key',
      /took effect twice.*dsp replaced its 200 with a 50\d \(error-reply api → provider/s,
    ));

  test('error-reply finds an ignored error, and says what dsp did', full, () =>
    expectErrorReplyFinds(
      'ignored-error',
      /order \d+ .*dsp injected the error 40P01 \(error-reply api → db/s,
    ),
  );

  test('failover finds a pool that keeps its connections', async () => {
    const flags = '--option bug=kept-connection --recovery-bound-seconds 2 --time-limit 6';
    const { all } = await run(`${simulated} --nemesis failover ${flags}`);
    expect(all).toMatch(/^invalid \(liveness\): api kept a read-only connection to db/m);
  });

  async function expectValid(flags: string): Promise<void> {
    const { exitCode, all } = await run(`${flags} --nemesis error-reply,failover`);
    expect(exitCode, all).toBe(0);
    expect(all).not.toMatch(/warning|none from/);
  }

  test('the correct service passes both', () => expectValid(`${simulated} --check-determinism`));

  test('the correct service passes both as processes', full, () => expectValid('--time-limit 8'));

  test('a fault on links that are not read has no effect', full, async () => {
    const { exitCode, all } = await run('--nemesis error-reply --option wire.read=false');
    expect(exitCode, all).toBe(2);
    expect(all).toContain('dsp cannot read api → ');
  });

  test("a user's nemesis of the same name takes precedence", full, async () => {
    const own =
      "defineNemesis({ role: 'db', start: () => on = true, stop: () => on = false, verify: () => on })";
    const config = readFileSync(join(project.folder, 'dsp.config.ts'), 'utf8')
      .replace('defineConfig,', '$& defineNemesis,')
      .replace('systems:', `nemeses: { failover: ${own} }, $&`);
    project.write('own.config.ts', `let on = false;\n${config}`);
    const { all } = await run('--config own.config.ts --nemesis failover --time-limit 2');
    expect(lines('history.jsonl').join(), all).toContain('"custom":true');
  });
});
