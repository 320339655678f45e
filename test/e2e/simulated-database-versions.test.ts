/** Each version of a database may wait in other system calls, so a second one is simulated too. */
import { delimiter } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  commandsIn,
  condaPrograms,
  databaseProject,
  expectRepeatable,
  hasDatabases,
  lostUpdate,
} from '../support/database-project.ts';
import type { OwnProject } from '../support/own-project.ts';

let project: OwnProject;
const commands = commandsIn(() => project);
const conda = condaPrograms();
const ofConda = { PATH: [conda, process.env['PATH']].join(delimiter), DATABASE_IMAGE: 'valkey' };

describe.runIf(hasDatabases() && conda !== undefined)('a second version of a database', () => {
  beforeAll(async () => void (project = await databaseProject('basic-drivers')));
  afterAll(() => project[Symbol.dispose]());

  test.for([
    ['postgres', 'PostgreSQL'],
    ['redis', 'Valkey'],
  ] as const)('repeats its runs under faults: %s, %s', { timeout: 1_800_000 }, ([system, name]) =>
    expectRepeatable(commands, system, name, ofConda),
  );

  test('is named by the replay of a run that was recorded with the first', async () => {
    await commands.run(`--system with-pg ${lostUpdate}`);
    const { all } = await commands.start(['replay', 'latest', '--quiet'], ofConda);
    expect(all).toMatch(/recorded with db: PostgreSQL [\d.]+, and replayed with db: Post/);
  });
});
