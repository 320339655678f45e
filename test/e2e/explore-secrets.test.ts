/** Secrets that real databases quote in their errors reach neither the terminal nor the results. */
import { cpSync, globSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { commandsIn, hasDatabases } from '../support/database-project.ts';
import { type OwnProject, ownProject } from '../support/own-project.ts';

describe.runIf(hasDatabases())(
  'a service that logs and returns the errors of its databases',
  () => {
    let project: OwnProject;
    const { start, latest, lines } = commandsIn(() => project);
    const results = (): string => join(project.folder, 'results');

    beforeAll(async () => {
      project = await ownProject(['pg', 'mysql2', 'ioredis']);
      cpSync('test/fixtures/database-secrets', project.folder, { recursive: true });
      project.write('package.json', '{"type":"module"}');
    });
    beforeEach(() => rmSync(results(), { recursive: true, force: true }));
    afterAll(() => project[Symbol.dispose]());

    /** Returns the terminal output, after checking it and all files for secrets. */
    async function run(command: string, status: number): Promise<string> {
      const { exitCode, all } = await start(command.split(' '));
      expect(exitCode, all).toBe(status);
      expect(all).not.toContain('CANARY');
      const leaks = globSync(`${results()}/**`)
        .filter((path) => statSync(path).isFile())
        .flatMap((path) =>
          (readFileSync(path, 'utf8').match(/CANARY.{0,80}/g) ?? [])
            .slice(0, 3)
            .map((leak) => `${basename(path)}: ${leak}`),
        );
      expect(leaks).toEqual([]);
      return all;
    }

    test('dsp explore finds its bug, and hides only the secrets', async () => {
      const output = await run('explore', 1);
      expect(output).toMatch(/staff\.paid is \[(\d+)\] instead of \[\1,\d+\]/);
      expect(output).toContain('token_count=4711');
      expect(output).toMatch(/invalid input syntax for type uuid: "\[secret-\d+\]/);
      const databaseLog = lines('nodes/db/stderr.log').join('\n');
      expect(databaseLog).toMatch(/Failing row contains \(7, \[secret-[^)]+, -25\)\./);
      expect(databaseLog).toContain('Key (id)=(7) already exists.');
      const serviceLog = lines('nodes/api/stdout.log').join('\n');
      expect(serviceLog).toMatch(/Duplicate entry '\[secret-\d+\]' for key 'k'/);
      expect(serviceLog).toMatch(/with args beginning with: '\[secret-\d+\]'/);
      await run(`check ${latest()}`, 1);
    });

    const load =
      'test --seed 1 --nemesis none --rate 30 --time-limit 1 --recovery-bound-seconds 2 --no-shrink';

    test('a simulated run has no secret, and its replay is the same', async () => {
      await run(`${load} --runtime sim`, 1);
      expect(await run(`replay ${latest()}`, 1)).toContain('the same byte for byte');
    });

    test.for(['sim', 'process'])('a crash under %s shows no secret', async (runtime) => {
      const output = await run(`${load} --runtime ${runtime} --option crash=load`, 1);
      expect(output).toContain('Failing row contains (7, [secret-');
    });

    test.for(['sim', 'process'])('a failed start under %s shows no secret', async (runtime) => {
      const output = await run(`${load} --runtime ${runtime} --option crash=start`, 69);
      expect(output).toContain('[secret-');
    });
  },
);
