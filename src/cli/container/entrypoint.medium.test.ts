/** The entry point of the image, without Docker. */
import { chmodSync, chownSync, lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { describe, expect, test, vi } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { projectFolder } from '../../compose/project/folder.fixture.ts';
import { isPrivileged, whyUnprivileged } from '../../core/host/privileges.ts';

const entrypoint = fileURLToPath(new URL('../../../container/entrypoint', import.meta.url));

/** It waits for the reapers in its mount namespace, so it must not share that of other tests. */
function runAsUser(project: string, script: string): Promise<unknown> {
  const command = ['bash', entrypoint, '1234:5678', '', project, '--', 'sh', '-ec', script];
  return execa('unshare', ['--mount', ...command], { cwd: project });
}

function ownerOf(project: string, path: string): string {
  const { uid, gid } = lstatSync(join(project, path));
  return `${uid}:${gid}`;
}

describe.runIf(isAvailable('namespaces', isPrivileged ? undefined : whyUnprivileged))(
  'after its command',
  () => {
    test("the user owns what it has created, also for a server's user", async () => {
      const project = projectFolder({ 'old/file': '' });
      await runAsUser(project, 'mkdir -p a/data; touch old/new a/data/wal; chown -R 70:70 a/data');
      for (const path of ['a', 'a/data', 'a/data/wal', 'old/new'])
        expect(ownerOf(project, path), path).toBe('1234:5678');
      expect(ownerOf(project, 'old')).toBe('0:0');
    });

    test('files that others wrote meanwhile, or that it only changed, keep their owner', async () => {
      const project = projectFolder({ theirs: '', linked: '' });
      for (const path of ['theirs', 'linked']) chownSync(join(project, path), 999, 999);
      const running = runAsUser(
        project,
        'echo b >>theirs; mkdir a; ln linked a/hard; ln -s ../theirs a/soft; touch ready; until [ -e later ]; do sleep 0.02; done',
      );
      await vi.waitFor(() => lstatSync(join(project, 'ready')), { timeout: 10_000 });
      mkdirSync(join(project, 'later'));
      await running;
      expect(['theirs', 'linked', 'later', 'a/soft'].map((path) => ownerOf(project, path))).toEqual(
        ['999:999', '999:999', '0:0', '1234:5678'],
      );
    });

    test('the group of a set-group-ID project may change what it has created', async () => {
      const project = projectFolder({});
      writeFileSync(join(project, 'old'), '', { mode: 0o644 });
      chownSync(project, 0, 5678);
      chmodSync(project, 0o2775);
      await runAsUser(project, 'mkdir a');
      expect(ownerOf(project, 'a')).toBe('0:5678');
      expect(lstatSync(join(project, 'a')).mode & 0o070).toBe(0o070);
      expect(lstatSync(join(project, 'old')).mode & 0o020).toBe(0);
    });
  },
);
