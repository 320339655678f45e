/** A real ext4 in an image file, mounted in a mount namespace of its own. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { isAvailable } from './needs.ts';

export const hasExt4 = (): boolean =>
  isAvailable(
    'ext4',
    process.getuid?.() === 0 &&
      existsSync('/dev/loop-control') &&
      spawnSync('mkfs.ext4', ['-V']).status === 0
      ? undefined
      : 'it takes root, loop devices and mkfs.ext4',
  );

export interface Ext4 extends AsyncDisposable {
  /** Where the file system is seen from here. */
  readonly inside: string;
  /** What a power failure would leave at this moment: a copy of the image, mounted. */
  afterPowerLoss(): Promise<Ext4>;
}

export const newExt4 = (): Promise<Ext4> =>
  mounted((image) => execa('mkfs.ext4', ['-q', '-b', '4096', '-m', '0', image, '16M']));

/** The journal is not committed by time, and the mount ends with this process. */
const script = 'mount -t ext4 -o loop,commit=600 "$0" "$1" && echo && read -r _; umount "$1"';

async function mounted(create: (image: string) => Promise<unknown>): Promise<Ext4> {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-ext4-'));
  const image = join(folder, 'image');
  const top = join(folder, 'top');
  mkdirSync(top);
  await create(image);
  const keeper = spawn('unshare', ['--mount', 'sh', '-c', script, image, top], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const closed = once(keeper, 'close').then(() => rmSync(folder, { recursive: true }));
  if ((await Promise.race([once(keeper.stdout, 'data'), closed])) === undefined)
    throw new Error('ext4 could not be mounted');
  return {
    inside: `/proc/${keeper.pid}/root${top}`,
    afterPowerLoss: () => mounted((copy) => execa('cp', [image, copy])),
    async [Symbol.asyncDispose]() {
      keeper.stdin.end();
      await closed;
    },
  };
}
