/** More drivers, ORMs and job queues on real databases under the simulator. */
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  commandsIn,
  databaseProject,
  expectLostUpdate,
  hasDatabases,
} from '../support/database-project.ts';
import type { OwnProject } from '../support/own-project.ts';

let project: OwnProject;
const commands = commandsIn(() => project);

describe.runIf(hasDatabases())('a database in the simulator', () => {
  beforeAll(async () => {
    project = await databaseProject('databases');
    // Generating needs no engine, but Prisma would download one, and check for updates.
    await execa(process.execPath, ['node_modules/prisma/build/index.js', 'generate'], {
      cwd: project.folder,
      env: { PRISMA_SCHEMA_ENGINE_BINARY: '/bin/true', CHECKPOINT_DISABLE: '1' },
    });
  }, 600_000);
  afterAll(() => project[Symbol.dispose]());

  test.each(['postgres', 'knex', 'drizzle', 'typeorm', 'prisma', 'redis'])(
    'shows the statements of a lost update through %s, and no password',
    (driver) => expectLostUpdate(commands, driver),
  );

  test.each(['pg-boss', 'graphile-worker', 'bullmq', 'redis-semaphore'])(
    'runs %s',
    async (library) => {
      const flags = `--system with-${library} --nemesis pause --check-determinism --time-limit 1.5`;
      const { exitCode, all } = await commands.run(flags);
      expect(exitCode, all).toBe(0);
    },
  );
});
