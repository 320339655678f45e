/** Runs under daemons that map users, or that share no files, network or processes with dsp. */
import { cpSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Diagnosis } from '../../src/cli/doctor/doctor.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import {
  canStart,
  type DaemonKind,
  postgresImage,
  startDaemon,
  type TestDaemon,
} from '../support/daemons.ts';
import { untilViolation } from '../support/find-bug.ts';
import { serviceImage } from '../support/ledger-project.ts';
import { installLocked } from '../support/locked-packages.ts';

const kinds: DaemonKind[] = ['rootless Docker', 'Podman', 'rootless Podman', 'remote Docker'];
const possible = await Promise.all(kinds.map(canStart));
const mainJob = 'test --runtime docker --nodes 3 --nemesis partition';

// A new daemon first has to build the images, which takes minutes on a busy host.
for (const [at, kind] of kinds.entries())
  describe.runIf(possible[at])(`under ${kind}`, { timeout: 600_000 }, () => {
    let daemon: TestDaemon;
    beforeAll(async () => void (daemon = await startDaemon(kind)), 300_000);
    afterAll(() => daemon?.stop(), 120_000);
    beforeEach(() => daemon.emptyProject());
    const useFixture = async (name: string): Promise<void> => {
      cpSync(`test/fixtures/${name}`, daemon.project, { recursive: true });
      await installLocked('test/fixtures/basic-drivers', daemon.project, daemon.harness);
    };
    const latest = (...name: string[]) => join(daemon.project, 'results', 'latest', ...name);
    const verdict = () => JSON.parse(readFileSync(latest('verdict.json'), 'utf8')) as VerdictFile;

    test("the main job is valid, from whole traces in the user's own files", async () => {
      const { exitCode, stderr } = await daemon.dsp(`${mainJob},kill --time-limit 8 --seed 7`);
      expect(exitCode, stderr).toBe(0);
      expect(verdict().counts.faultsInstalled).toBeGreaterThan(0);
      expect(verdict().checks.map(({ checker }) => checker)).toContain('committed-entries-agree');
      expect(lstatSync(latest('nodes', 'n1', 'trace.jsonl')).size).toBeGreaterThan(0);
      const names = readdirSync(latest(), { recursive: true, encoding: 'utf8' });
      expect(names.filter((name) => lstatSync(latest(name)).uid !== daemon.uid)).toEqual([]);
    });

    test('its planted bug is invalid', async () => {
      const bug = '--bug leader-and-followers/stale-leader-reads';
      const cutOff = '--option partition.shape=leader-alone --calm-seconds 1';
      const run = `${mainJob} ${cutOff} ${bug} ${untilViolation} --seed 3`;
      const { exitCode, stderr } = await daemon.dsp(run);
      expect(exitCode, stderr).toBe(1);
      expect(verdict()).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    });

    test("a failpoint makes an assertion false in a user's image with mounted files", async () => {
      await useFixture('assertions');
      const run = 'test --runtime docker --nemesis failpoint --seed 1';
      const { stdout, stderr } = await daemon.dsp(run, `SERVICE_IMAGE=${serviceImage}`);
      expect(stdout, stderr).toContain('always "the balance is the sum of the entries" is false');
      expect(stdout).toContain('failpoint ledger-write');
    });

    test('explore finds the race in a Compose project that mounts its code', async () => {
      await useFixture('seats-compose');
      cpSync('test/fixtures/seats/server.mjs', join(daemon.project, 'server.mjs'));
      const { exitCode, stdout, stderr } = await daemon.dsp(
        'explore --runtime docker',
        `API_IMAGE=${serviceImage}`,
        `DSP_IMAGE=${process.env['DSP_IMAGE']},db=${postgresImage}`,
      );
      expect(exitCode, stdout + stderr).toBe(1);
      expect(stdout).toContain('book and book');
    });

    test('doctor and a run agree on whether pause works', async () => {
      const isSupported = (await supportInDocker(daemon, 'pause')) === 'yes';
      const run = 'test --runtime docker --nodes 3 --nemesis pause --time-limit 6 --seed 7';
      const { exitCode, stderr } = await daemon.dsp(run);
      expect(exitCode, stderr).toBe(isSupported ? 0 : 69);
      expect(stderr.includes('--nemesis pause: this daemon cannot pause')).toBe(!isSupported);
    });

    if (kind === 'remote Docker') {
      test('a fault that needs the same host is refused by name', async () => {
        const { exitCode, stderr } = await daemon.dsp(`${mainJob},clock --system etcd`);
        expect(exitCode, stderr).toBe(69);
        expect(stderr).toContain('--nemesis clock: the clocks and disks of servers cannot');
        expect(await supportInDocker(daemon, 'clock')).toBe('demo');
      });

      test('no port is published, and a run whose traces cannot be copied is an error', async () => {
        const running = daemon.dsp(`${mainJob} --time-limit 120`);
        const list = async (format: string) =>
          (await daemon.run('docker', 'ps', `--format={{.${format}}}`)).stdout;
        const waiting = { timeout: 300_000, interval: 200 };
        await vi.waitUntil(async () => /-n3$/m.test(await list('Names')), waiting);
        expect(await list('Ports')).not.toContain('->');
        await daemon.run('docker', 'kill', /^.*courier$/m.exec(await list('Names'))![0]);
        const { exitCode, stderr } = await running;
        expect(exitCode, stderr).toBe(69);
        expect(stderr).toContain("copies the nodes' traces");
        expect(readFileSync(latest('nodes', 'n1', 'trace.jsonl'), 'utf8')).toContain('incomplete');
        const checked = await daemon.dsp('check results/latest');
        expect(checked.exitCode, checked.stdout + checked.stderr).toBe(2);
      });
    }

    test('the runs have left nothing', async () => {
      for (const list of ['ps --all', 'network ls', 'volume ls']) {
        const filter = ['--quiet', '--filter=label=dsp.run'];
        const { exitCode, stdout } = await daemon.run('docker', ...list.split(' '), ...filter);
        expect([list, exitCode, stdout]).toEqual([list, 0, '']);
      }
    });
  });

async function supportInDocker(daemon: TestDaemon, fault: string): Promise<string | undefined> {
  const { stdout } = await daemon.dsp('doctor --json');
  const diagnoses = JSON.parse(stdout) as Diagnosis[];
  return diagnoses.find(({ name }) => name === 'runtimes')?.faults?.[fault]?.['docker'];
}
