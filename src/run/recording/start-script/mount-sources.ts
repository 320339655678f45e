/** Where a start script has the content of each mount. */
import { quoted } from '../../../core/text/shell-quoting.ts';
import type { StartMount } from '../../../runtimes/disks/node-start.ts';

/** A shell word. The script creates those that are neither on the disk nor read-only. */
export function sourceOf(mount: StartMount, index: number): string {
  if (mount.content === 'read-only') return quoted(mount.source);
  if (mount.content !== 'disk') return `"$MOUNTS"/${index}`;
  return mount.path === '' ? '"$DATA"' : `"$MOUNTS"/${quoted(mount.path)}`;
}

/** A volume is missing too, if it was left out or the disk was emptied. Any user may need it. */
export const emptyFolderCommand = (source: string): string => `mkdir -p -m 777 ${source}`;
