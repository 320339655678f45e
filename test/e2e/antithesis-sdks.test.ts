/** Assertions that servers in other languages make through the Antithesis SDKs. */
import { existsSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { noHostsFile } from '../../src/runtimes/process/hosts-file.ts';
import { type LedgerProject, ledgerProject } from '../support/ledger-project.ts';
import { isAvailable } from '../support/needs.ts';

let project: LedgerProject;
beforeEach(async () => void (project = await ledgerProject()));
afterEach(() => {
  vi.unstubAllEnvs();
  project[Symbol.dispose]();
});

const hasProcesses = isAvailable('namespaces', noHostsFile());
const sdks = process.env['DSP_TEST_SDKS'] ?? '';
const whyNot = existsSync(join(sdks, 'go-server')) ? undefined : 'DSP_TEST_SDKS names no folder';
const hasSdks = isAvailable('antithesis', whyNot) && hasProcesses;

describe.runIf(hasSdks).each([
  ['Go', join(sdks, 'go-server'), 'main.go:23'],
  ['Python', `python3 ${join(import.meta.dirname, '../fixtures/antithesis/server.py')}`, '.py:17'],
])('the Antithesis SDK for %s', (_, server, place) => {
  beforeEach(() => {
    project.write('server.mjs', '');
    vi.stubEnv('SERVER', server);
    vi.stubEnv('PYTHONPATH', join(sdks, 'python'));
  });

  test('reports a violation after a restart, in a file of that start', async () => {
    const { stdout, stderr } = await project.run('test --nemesis kill --seed 1');
    expect(stdout, stderr).toMatch(/^invalid \(safety\): always "the state survives" is false/);
    expect(stdout).toContain(`${place}\n  {"rows":0}`);
    const files = globSync('results/latest/nodes/api/assertions/*', { cwd: project.folder });
    expect(files.length).toBeGreaterThan(1);
  });

  test('is valid with the fix, and its unsatisfied sometimes is listed', async () => {
    const { exitCode, stdout } = await project.run(
      'campaign --nemesis kill --seed 1 --seeds 1 --option fixed=1',
    );
    expect(exitCode, stdout).toBe(0);
    expect(stdout).toMatch(/sometimes "a negative amount" {2}\S*(main.go:21|server.py:16)/);
    expect(stdout).not.toContain('sometimes "the ledger grows"');
  });
});
