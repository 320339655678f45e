/**
 * Lets a served disk keep as many changed pages of mappings as a real one. Linux allows a FUSE file
 * system 1% of that, and beyond it writes all its dirty files in the background. That includes the
 * marker of `sync-watch.ts`, and so looks like a `syncfs`.
 */
import { stat, writeFile } from 'node:fs/promises';

/** See the kernel's Documentation/ABI/testing/sysfs-class-bdi. They end with the mount. */
const settings = { max_ratio: '100', strict_limit: '0' };

/** Has no effect without root or a writable /sys. `strict_limit` needs Linux 6.2. */
export async function liftDirtyLimit(mountPoint: string): Promise<void> {
  const { dev } = await stat(mountPoint);
  // The major number is 0, and its 12 bits lie above the lowest byte of the minor number.
  const minor = (dev & 0xff) | ((dev >>> 20) << 8);
  for (const [name, value] of Object.entries(settings))
    await writeFile(`/sys/class/bdi/0:${minor}/${name}`, value).catch(() => {});
}
