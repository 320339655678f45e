/** Unmodified Node.js servers under the simulator, as a user runs them. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { filesIn } from '../support/document.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const fileOf = filesIn('docs/guides/your-own-system.md');

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject();
  project.write('package.json', '{ "type": "module" }');
  project.write('server.mjs', fileOf('server.mjs'));
  project.write('dsp.config.ts', fileOf('dsp.config.ts'));
});
afterAll(() => project[Symbol.dispose]());

async function simulated(...args: readonly string[]): Promise<VerdictFile> {
  const flags = ['--runtime', 'sim', '--quiet', '--json', '--time-limit', '10', ...args];
  const { stdout, stderr } = await project.dsp('test', ...flags);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

describe('the example of docs/guides/your-own-system.md', () => {
  test('has stale reads in a partition, and a seed repeats them byte for byte', async () => {
    const verdict = await simulated('--nemesis', 'partition', '--seed', '1', '--check-determinism');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  });

  test('has none where the primary answers all reads', async () => {
    const verdict = await simulated('--nemesis', 'partition', '--option', 'reads=primary');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    expect(verdict.counts.faultsInstalled).toBeGreaterThan(0);
  });
});
