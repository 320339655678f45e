/** `dsp explore` races a request at its quota, with real logins, restarts and regression tests. */
import { cpSync } from 'node:fs';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg']);
  cpSync('test/fixtures/library', project.folder, { recursive: true });
  return () => {
    vi.unstubAllEnvs();
    project[Symbol.dispose]();
  };
});

async function verdictOf(status: number, command: string, ...args: string[]): Promise<VerdictFile> {
  const { exitCode, stdout, stderr } = await project.dsp(command, '--json', '--quiet', ...args);
  expect(exitCode, stderr + stdout.slice(0, 3000)).toBe(status);
  return JSON.parse(stdout) as VerdictFile;
}

const subjectOf = ({ findings }: VerdictFile): string => exploreDetailsOf(findings[0]!)!.subject.id;

describe.runIf(hasDatabases() && hasNetworks)(
  'three loans',
  { tags: 'full', timeout: 400_000 },
  () => {
    test.each([
      ['borrow+user-quota', '2', []],
      ['POST /loans+at-quota', '1', ['--', 'node', 'api-tests.mjs']],
    ])('%s fails and shrinks, and its locked twin passes', async (subject, instances, source) => {
      vi.stubEnv('INSTANCES', instances);
      const found = await verdictOf(1, 'explore', '--depth', 'first', ...source);
      expect(subjectOf(found)).toBe(subject);
      expect(subjectOf(await verdictOf(1, 'shrink', found.recheck.split(' ').at(-1)!))).toBe(
        subject,
      );

      vi.stubEnv('FIXED', '1');
      for (const flags of [[], ['--only', subject]]) {
        const { coverage, gaps } = (await verdictOf(0, 'explore', ...flags, ...source))
          .exploration!;
        expect(coverage.find((each) => each.subject === subject)!.tried).toBeGreaterThan(0);
        expect(gaps!.join()).not.toContain('assertions');
      }
    });
  },
);
