/** `dsp container`, on an image with etcd. */
import { existsSync, globSync, lstatSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { readVerdict } from '../../src/store/read-run.ts';
import { builtPackage } from '../support/built.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { isolatedFolder, launcher } from '../support/dsp.ts';
import { isAvailable } from '../support/needs.ts';

const docker = await dockerForTests();
const base = imagesForTests['etcd'];
const hasImage = isAvailable('docker', base ? undefined : 'DSP_IMAGE names no image of etcd');

let project: string;
beforeEach(() => {
  const { folder, remove } = isolatedFolder();
  // A comma separates the fields of a mount.
  project = join(folder, 'my project, 2');
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  symlinkSync(builtPackage, join(project, 'node_modules/dsp-harness'));
  return remove;
});

const inContainer = (args: string, env: Readonly<Record<string, string>> = {}) =>
  execa(process.execPath, [launcher, 'container', '--base', base!, ...args.split(' ')], {
    cwd: project,
    env: { CI: 'true', NO_COLOR: '1', ...env },
    all: true,
    reject: false,
    forceKillAfterDelay: false,
  });

async function ownContainers(): Promise<string[]> {
  const all = await docker!.listContainers({ all: true });
  return all
    .filter(({ Mounts }) => Mounts.some(({ Source }) => Source === project))
    .map(({ Id }) => Id);
}

const etcd = '--system etcd --nodes 1';
const longRun = `test ${etcd} --nemesis none --time-limit 600`;

const untilLoad = (): Promise<unknown> =>
  vi.waitUntil(
    () =>
      globSync('results/*-*/*/history.jsonl', { cwd: project }).some(
        (path) => lstatSync(join(project, path)).size > 10_000,
      ),
    { timeout: 120_000, interval: 200 },
  );

describe.runIf(docker && hasImage)('dsp container', { timeout: 400_000 }, () => {
  test.each(['process', 'docker'])('the runtime %s gets disk and clock faults', async (runtime) => {
    const out = join(project, '../elsewhere');
    const steps = '--only power-loss:all,clock-back:all';
    const { exitCode, all } = await inContainer(`sweep ${etcd} --runtime ${runtime} ${steps}`, {
      DSP_OUT: out,
    });
    expect(exitCode, all).toBe(0);
    const { sweep } = readVerdict(join(out, 'latest'));
    expect(sweep!.filter(({ status }) => status === 'passed')).toHaveLength(3);
    expect(existsSync(join(out, 'latest/report.html'))).toBe(true);
    expect(existsSync(join(project, 'node_modules/dsp-harness/package.json'))).toBe(true);
    expect([...(await ownContainers()), ...(await leftInDocker(docker!, out))]).toEqual([]);
  });

  test('Ctrl-C ends the run with its verdict', async () => {
    const running = inContainer(longRun);
    await untilLoad();
    running.kill('SIGINT');
    const { exitCode, all } = await running;
    expect(exitCode, all).toBe(130);
    expect(readVerdict(join(project, 'results/latest')).interrupted).toBe(true);
    expect(await ownContainers()).toEqual([]);
  });

  test("after kill -9, neither the container nor its nodes' are left", async () => {
    const running = inContainer(`${longRun} --runtime docker`);
    await untilLoad();
    running.kill('SIGKILL');
    await running;
    await vi.waitUntil(async () => (await ownContainers()).length === 0, { timeout: 90_000 });
    expect(await leftInDocker(docker!, project)).toEqual([]);
  });

  test('a variable of the shell is passed on only by name', async () => {
    const print = 'node -p process.env.A+process.env.B';
    const { stdout } = await inContainer(`--env A ${print}`, { A: 'one,', B: 'two' });
    expect(stdout).toBe('one,undefined');
  });

  test('it allows what faults, confinement and init need', async () => {
    const script = [
      'unshare --time --boottime=-1 true',
      'unshare --pid --fork --mount-proc true',
      'strace -o /dev/null true',
      'git init -q && chown -R 4242 . && git status',
      'cd "$(mktemp -d)" && mkdir upper work view',
      'unshare --mount mount -t overlay -o lowerdir=/etc,upperdir=upper,workdir=work dsp view',
    ];
    writeFileSync(join(project, 'needs.sh'), script.join('\n'));
    const run = "require('child_process').execSync('sh\\x20-e\\x20needs.sh')";
    const { exitCode, all } = await inContainer(`node -e ${run}`);
    expect(exitCode, all).toBe(0);
  });

  test.each([
    ['swep', 64, /swep is not a command.*sweep/s],
    ['--install etcd;id sweep', 64, /not the name of a package/],
    ['--env UNSET_ONE=secret sweep', 64, /the variable UNSET_ONE is not set/],
    ['--install no-such-package sweep', 69, /cannot be built/],
    ['sweep --nodez 3', 64, /--nodes/],
  ])('%s is refused', async (args, status, message) => {
    const { exitCode, all } = await inContainer(args);
    expect(all).toMatch(message);
    expect(exitCode).toBe(status);
  });
});
