/** What a fault leaves behind in a service whose requests all succeed again. */
import { beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { commandsIn, databaseProject, hasDatabases } from '../support/database-project.ts';
import type { OwnProject } from '../support/own-project.ts';

describe.runIf(hasDatabases())('a sweep', () => {
  let project: OwnProject;
  beforeAll(async () => {
    project = await databaseProject('basic-drivers');
    return () => project[Symbol.dispose]();
  });
  const { run } = commandsIn(() => project);

  async function expectBugsAndFix(runtime: string): Promise<void> {
    const flags = `--config leftovers/dsp.config.ts --runtime ${runtime} --nemesis sweep --option sweep.only=kill:db --recovery-bound-seconds 8 --json`;
    const broken = await run(flags, { BUG: 'pool,consumer,transaction' });
    expect(broken.exitCode, broken.all).toBe(1);
    const { findings } = JSON.parse(broken.stdout) as VerdictFile;
    expect(
      findings
        .filter(({ kind }) => kind !== 'note')
        .map(({ type }) => type)
        .toSorted(),
    ).toEqual(['consumer-stopped', 'idle-in-transaction', 'pool-shrunk']);
    const fixed = await run(flags, { BUG: '' });
    expect(fixed.exitCode, fixed.all).toBe(0);
    expect(fixed.stdout).not.toMatch(/consumer-stopped|idle-in-transaction|pool-shrunk/);
  }

  test('finds each leftover in the simulator, and none in the correct service', () =>
    expectBugsAndFix('sim'));
  test('does so as processes', { tags: 'full' }, () => expectBugsAndFix('process'));
});
