/** Programs over packages from npm, unmodified, under the simulator. */
import { cpSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';
import { scaled } from '../support/size.ts';

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject(['express', 'ws', 'moleculer', '@markwylde/liferaft', 'memdown']);
  cpSync('test/fixtures/npm', project.folder, { recursive: true });
});
afterAll(() => project[Symbol.dispose]());

const simulated = ['--runtime', 'sim', '--quiet', '--time-limit', '5'];

async function verdictOf(system: string, ...args: readonly string[]): Promise<VerdictFile> {
  const flags = ['--system', system, '--check-determinism', '--json', ...args];
  const { stdout, stderr } = await project.dsp('test', ...simulated, ...flags);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

/** One store, written with each of these. */
const stores = ['express', 'websocket', 'lines', 'moleculer'];

describe('a store whose backups answer reads', () => {
  test.each(stores)(
    'over %s has stale reads in a partition, and a seed repeats them',
    async (name) => {
      const verdict = await verdictOf(name, '--nemesis', 'partition', '--seed', '1');
      expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    },
  );

  test.each(stores)('over %s is valid where the primary does', async (name) => {
    const flags = `--nemesis partition,pause,clock --option reads=primary --rate 50 --seed 1 --seeds ${scaled(2)}`;
    const { stdout, stderr, exitCode } = await project.dsp(
      'campaign',
      ...simulated,
      '--system',
      name,
      ...flags.split(' '),
    );
    expect(exitCode, stdout + stderr).toBe(0);
    expect(stdout).toContain(`valid: ${scaled(2)} runs`);
  });
});

describe('a store over a Raft library', () => {
  const flags = '--system raft --nemesis none --seed 1 --seeds 20 --no-vary --stop-at-first';

  test('crashes on an unhandled rejection without any fault, unless the library is fixed', async () => {
    const { stdout, exitCode } = await project.dsp('campaign', ...simulated, ...flags.split(' '));
    expect(exitCode, stdout).toBe(1);
    expect(stdout).toMatch(/node n\d exited unexpectedly: exit code 1/);
    const [, command = ''] = /npx dsp (test .*)/.exec(stdout)!;
    const again = await project.dsp(...command.split(' '), '--quiet', '--check-determinism');
    expect(again.stdout).toMatch(/^invalid \(liveness\): node n\d exited unexpectedly/);
    const fixed = await project.dsp(...command.split(' '), '--quiet', '--option', 'mended=yes');
    expect(fixed.stdout, fixed.stderr).toMatch(/^valid/);
  });
});
