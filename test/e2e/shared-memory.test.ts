/** Each node has its own /dev/shm and IPC objects, which a kill keeps and a power loss empties. */
import * as fs from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { isolatedFolder, launcher } from '../support/dsp.ts';
import { asUser, hasContainerNetworks, hasUserNamespaces } from '../support/networks.ts';
import { canServeDisks } from '../support/served-disk.ts';

const docker = await dockerForTests();
const nothing = 'found: nothing';
const everything = 'found: file shm msg sem mqueue';
const path = [dirname(process.execPath), process.env['PATH']].join(delimiter);

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

interface Setting {
  readonly prefix?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly out?: string;
}

/** Resolves with the lines that each node has logged. */
async function run(flags: string, { prefix = ['env'], env, out = folder }: Setting = {}) {
  const config = ['--config', 'test/fixtures/configs/shared-memory.config.ts'];
  const command = [process.execPath, launcher, 'test', ...config, '--out', out];
  const { exitCode, all } = await execa(
    prefix[0]!,
    [...prefix.slice(1), ...command, ...flags.split(' ')],
    { reject: false, all: true, stdin: 'ignore', env: { CI: 'true', PATH: path, ...env } },
  );
  expect(exitCode, all).toBe(0);
  const logOf = (node: string): string[] =>
    fs
      .readFileSync(join(out, 'latest/nodes', node, 'stdout.log'), 'utf8')
      .trim()
      .split('\n');
  return { logs: ['n1', 'n2'].map(logOf), output: all };
}

function hostFolder(): string {
  const created = fs.mkdtempSync('/dev/shm/dsp-test-');
  onTestFinished(() => fs.rmSync(created, { recursive: true }));
  return created;
}

const runtimes = [
  { name: 'processes', runs: true, flags: '', prefix: ['env'] },
  { name: 'processes without root', runs: hasUserNamespaces(), flags: '', prefix: asUser },
  {
    name: 'containers',
    runs: docker !== undefined && hasContainerNetworks,
    flags: ` --runtime docker --image marks=${imagesForTests['base'] ?? 'node:26-slim'}`,
    prefix: ['env'],
  },
];

for (const { name, runs, flags, prefix } of runtimes)
  describe.runIf(runs && canServeDisks())(`the shared memory of ${name}`, () => {
    test('is separate, survives a kill, and ends with the run', async () => {
      const { logs } = await run(`--nemesis kill${flags}`, { prefix });
      expect(logs.map(([first]) => first)).toEqual([nothing, nothing]);
      expect(new Set(logs.flatMap((lines) => lines.slice(1)))).toEqual(new Set([everything]));
      expect(fs.existsSync('/dev/shm/dsp-test-mark')).toBe(false);
      if (docker) expect(await leftInDocker(docker, folder)).toEqual([]);
    });

    test('is empty after a power loss', async () => {
      const { logs } = await run(`--nemesis power-loss${flags}`, { prefix });
      expect(logs.flat().length).toBeGreaterThan(logs.length);
      expect(new Set(logs.flat())).toEqual(new Set([nothing]));
    });
  });

describe.runIf(canServeDisks())("the host's /dev/shm", () => {
  test('may hold the results and the temporary folder', async () => {
    const out = hostFolder();
    const { logs, output } = await run('--nemesis power-loss', {
      out,
      env: { TMPDIR: hostFolder() },
    });
    expect(new Set(logs.flat())).toEqual(new Set([nothing]));
    expect(output).not.toContain('does not empty');
  });

  test('shows a file that a setting names, which a power loss keeps', async () => {
    const named = hostFolder();
    const file = join(named, 'settings');
    fs.writeFileSync(file, 'of the host\n');
    const { logs, output } = await run('--nemesis power-loss', { env: { SHOW: file } });
    expect(new Set(logs.flat())).toEqual(new Set([nothing, 'of the host']));
    expect(output).toContain(`${named} exists on this host, so a power loss does not empty it`);
    expect(fs.existsSync(file)).toBe(true);
  });

  test.runIf(hasUserNamespaces())('is used with a warning without IPC namespaces', async () => {
    // The run gets a host of its own, so that its nodes leave nothing on the real one.
    const limited =
      'mount -t tmpfs shm /dev/shm && echo 0 >/proc/sys/user/max_ipc_namespaces && exec "$@"';
    const prefix = ['unshare', '--map-root-user', '--mount', '--ipc', 'sh', '-c', limited, 'sh'];
    const { logs, output } = await run('--nemesis power-loss', { prefix: [...prefix, ...asUser] });
    expect(logs.flat()).toContain(everything);
    expect(output).toContain("a power loss cannot empty the nodes' /dev/shm and IPC objects");
  });
});
