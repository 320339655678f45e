/** A real ext4 or XFS in an image file, mounted in a mount namespace of its own. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { isAvailable } from './needs.ts';

type FileSystemType = 'ext4' | 'xfs';

export const hasExt4 = (): boolean => canMount('ext4');

export const canMount = (type: FileSystemType): boolean =>
  isAvailable(
    type,
    process.getuid?.() === 0 &&
      existsSync('/dev/loop-control') &&
      spawnSync(`mkfs.${type}`, ['-V']).status === 0 &&
      (readFileSync('/proc/filesystems', 'utf8').includes(type) ||
        spawnSync('modprobe', ['--dry-run', type]).status === 0)
      ? undefined
      : `it takes root, loop devices, mkfs.${type} and a kernel with ${type}`,
  );

export interface MountedImage extends AsyncDisposable {
  /** Where the file system is seen from here. */
  readonly inside: string;
  /** What a power failure would leave at this moment: a copy of the image, mounted. */
  afterPowerLoss(): Promise<MountedImage>;
}

export const newExt4 = (): Promise<MountedImage> =>
  mounted('ext4', (image) => execa('mkfs.ext4', ['-q', '-b', '4096', '-m', '0', image, '16M']));

/** The image is sparse. XFS refuses a smaller one. */
export const newXfs = (): Promise<MountedImage> =>
  mounted('xfs', (image) => execa('mkfs.xfs', ['-q', '-d', `file,name=${image},size=300m`]));

/** ext4 does not commit its journal by time, and XFS accepts a copy of a mounted image. */
const options = { ext4: 'loop,commit=600', xfs: 'loop,nouuid' };

/** The mount ends with this process. */
const script = 'mount -o "$2" "$0" "$1" && echo && read -r _; umount "$1"';

async function mounted(
  type: FileSystemType,
  create: (image: string) => Promise<unknown>,
): Promise<MountedImage> {
  const folder = mkdtempSync(join(tmpdir(), `dsp-${type}-`));
  const image = join(folder, 'image');
  const top = join(folder, 'top');
  mkdirSync(top);
  await create(image);
  const keeper = spawn('unshare', ['--mount', 'sh', '-c', script, image, top, options[type]], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const closed = once(keeper, 'close').then(() => rmSync(folder, { recursive: true }));
  if ((await Promise.race([once(keeper.stdout, 'data'), closed])) === undefined)
    throw new Error(`${type} could not be mounted`);
  return {
    inside: `/proc/${keeper.pid}/root${top}`,
    afterPowerLoss: () => mounted(type, (copy) => execa('cp', [image, copy])),
    async [Symbol.asyncDispose]() {
      keeper.stdin.end();
      await closed;
    },
  };
}
