import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';

test('the images of disks are removed when dsp is killed', async () => {
  const program = `
    import { mkdirSync, writeSync } from 'node:fs';
    import { DiskKeeper } from '${new URL('kept-disks.ts', import.meta.url).href}';
    const folder = new DiskKeeper('unused', false).imageFolderOf('n1');
    mkdirSync(folder);
    writeSync(1, folder);
    process.kill(process.pid, 'SIGKILL');`;
  const flags = ['--input-type=module', '--eval', program];
  const { stdout: folder, signal } = await execa(process.execPath, flags, { reject: false });
  expect(signal).toBe('SIGKILL');
  await expect.poll(() => existsSync(dirname(folder)), { timeout: 30_000 }).toBe(false);
});
