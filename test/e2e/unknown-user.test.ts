/** A user id without an entry in /etc/passwd, as under `docker run --user` and on OpenShift. */
import { chmodSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test } from 'vitest';
import { dockerForTests } from '../support/docker.ts';
import { isolatedFolder, launcher } from '../support/dsp.ts';
import { hasUserNamespaces } from '../support/networks.ts';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  for (const each of [folder, join(folder, 'tmp')]) chmodSync(each, 0o777);
  return isolated.remove;
});

const uid = 54_321;

/** Without `HOME` and `SHELL`, which would hide the missing entry from some libraries. */
const dspAs = ([file, ...prefix]: readonly string[], flags: string) =>
  execa(file!, [...prefix, process.execPath, launcher, ...flags.split(' ')], {
    reject: false,
    all: true,
    cwd: folder,
    env: { HOME: undefined, SHELL: undefined, NODE_COMPILE_CACHE: undefined, CI: 'true' },
  });

describe.runIf(hasUserNamespaces())('a user without a passwd entry', () => {
  const inUserNamespace = ['unshare', `--map-user=${uid}`, `--map-group=${uid}`];

  test('runs nodes as processes', async () => {
    const { exitCode, all } = await dspAs(inUserNamespace, 'test --nodes 3 --time-limit 1');
    expect(exitCode, all).toBe(0);
  });

  test('gets a usage error for a wrong flag', async () => {
    const { exitCode, all } = await dspAs(inUserNamespace, 'test --nodes many');
    expect(exitCode, all).toBe(64);
  });
});

const docker = await dockerForTests();

test.runIf(docker !== undefined && process.getuid?.() === 0)(
  'a user without a passwd entry runs nodes in containers',
  async () => {
    const { socketPath = '/' } = docker!.modem as { readonly socketPath?: string };
    // The capability lets the user read a checkout in root's home folder.
    const setpriv = `setpriv --reuid ${uid} --regid ${uid} --groups ${statSync(socketPath).gid} --inh-caps +dac_read_search --ambient-caps +dac_read_search`;
    const flags = 'test --nodes 3 --time-limit 1 --runtime docker';
    const { exitCode, all } = await dspAs(setpriv.split(' '), flags);
    expect(exitCode, all).toBe(0);
  },
);
