/** Assertions and failpoints in a user's server, in every runtime. */
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { makeReport } from '../../src/report/make-report.ts';
import { readRun } from '../../src/report/read-run.ts';
import { noHostsFile } from '../../src/runtimes/process/hosts-file.ts';
import { dockerForTests } from '../support/docker.ts';
import { type LedgerProject, ledgerProject, serviceImage } from '../support/ledger-project.ts';
import { isAvailable } from '../support/needs.ts';

let project: LedgerProject;
beforeEach(async () => void (project = await ledgerProject()));
afterEach(() => {
  vi.unstubAllEnvs();
  project[Symbol.dispose]();
});

const hasProcesses = isAvailable('namespaces', noHostsFile());
const docker = await dockerForTests();
const violation =
  /^invalid \(safety\): always "the balance is the sum of the entries" is false in api at \S*server.mjs:25\n {2}{"balance":\d+,"sum":\d+}/;

describe.each([
  ['sim', true, []],
  ['process', hasProcesses, []],
  ['docker', docker !== undefined, ['full']],
])('under %s', (runtime, isPossible, tags) => {
  const run = (flags: string) => {
    if (runtime === 'docker') vi.stubEnv('SERVICE_IMAGE', serviceImage);
    return project.run(`test --runtime ${runtime} --seed 1 --no-shrink ${flags}`);
  };

  test.runIf(isPossible)(
    'a failpoint makes an always false, and both are named',
    { tags },
    async () => {
      const { stdout, stderr } = await run('--nemesis failpoint');
      expect(stdout, stderr).toMatch(violation);
      expect(stdout).toContain('failpoint ledger-write');
      const { faults } = makeReport(await readRun(join(project.folder, 'results/latest')));
      expect(faults[0]).toMatchObject({ family: 'failpoint', label: 'ledger-write' });
      expect((await project.run('check results/latest')).stdout).toMatch(violation);
    },
  );

  test.runIf(isPossible)('the fix is valid, also across restarts', { tags }, async () => {
    const { exitCode, stdout } = await run('--nemesis failpoint,kill --option fixed=1');
    expect(exitCode, stdout).toBe(0);
    expect(JSON.parse(project.read('results/latest/verdict.json'))).toMatchObject({
      goals: [
        { message: 'the ledger grows', isMet: true },
        { message: 'a negative amount', isMet: false },
      ],
    });
  });
});

describe('a failpoint', () => {
  const simulated = 'test --runtime sim --seed 1';

  test('does not fire without its nemesis', async () => {
    expect((await project.run(`${simulated} --nemesis none`)).exitCode).toBe(0);
  });

  test('that no code has proves nothing', async () => {
    const flags = '--nemesis failpoint --option failpoint.name=other';
    const { stdout } = await project.run(`${simulated} ${flags}`);
    expect(stdout).toMatch(/^unknown \(vacuous\): [^]*no failpoint named other fired/);
  });

  test('repeats, and is the one fault that shrinking leaves', { tags: 'full' }, async () => {
    const flags = '--nemesis failpoint,slow-link --check-determinism --no-shrink';
    expect((await project.run(`${simulated} ${flags}`)).exitCode).toBe(1);
    await project.run('shrink results/latest --out shrunk');
    const { schedule } = JSON.parse(project.read('{results,shrunk}/*/*/plan.json')) as {
      schedule: { operations: { thread: unknown; f: string }[] };
    };
    const starts = schedule.operations.filter(({ f }) => f === 'start');
    expect(starts).toMatchObject([{ thread: 'nemesis:failpoint' }]);
    expect(schedule.operations.length).toBeLessThanOrEqual(4);
  });
});

describe('a campaign', { tags: 'full' }, () => {
  const campaign = 'campaign --runtime sim --nemesis failpoint --option fixed=1 --seeds 2 --seed 1';
  const failOn = '--fail-on invalid,unknown,unreached';

  test('lists what no run satisfied, also what none got to, and passes', async () => {
    const { exitCode, stdout } = await project.run(campaign);
    expect(exitCode).toBe(0);
    expect(stdout).toContain('assertions: 1 of 3 that should hold at least once did');
    expect(stdout).toContain('sometimes "a negative amount"  server.mjs:22');
    expect(stdout).toContain('reachable "a huge amount"  server.mjs:23');
    expect((await project.run(`campaign --resume latest ${failOn}`)).exitCode).toBe(2);
    expect(project.read('results/campaigns/*/junit.xml')).toContain('unreached reachable a huge');
    project.write(
      'known.txt',
      'unreached sometimes a negative amount\nunreached reachable a huge amount\n',
    );
    const excused = await project.run(`campaign --resume latest ${failOn} --known known.txt`);
    expect(excused.exitCode, excused.stdout).toBe(0);
  });

  test('is needed for unreached', async () => {
    expect((await project.run(`test ${failOn}`)).exitCode).toBe(64);
  });
});

test('outside dsp the library does nothing, by import and by require', async () => {
  const use = "a.always(false, 'x'); a.unreachable('y'); console.log(a.failpoint('z'))";
  project.write('a.mjs', `import * as a from 'dsp-harness/assert'; ${use}`);
  project.write('a.cjs', `const a = require('dsp-harness/assert'); ${use}`);
  for (const file of ['a.mjs', 'a.cjs'])
    expect((await execa(process.execPath, [file], { cwd: project.folder, all: true })).all).toBe(
      'false',
    );
  project.write('a.ts', "import { always } from 'dsp-harness/assert';\nalways(1 > 0, 'x', {});\n");
  expect(await project.typeErrors('a.ts')).toBe('');
});
