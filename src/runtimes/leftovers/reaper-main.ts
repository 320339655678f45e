/**
 * The entry point of a helper process that removes a temporary folder, its argument,
 * when dsp has died. It detects that by the end of its standard input, and ignores the signals that
 * may kill dsp.
 */
import { rm } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { removeLockOf } from './leftovers.ts';
import { ownerOfFolder } from './temporary-folder.ts';

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});

const folder = process.argv[2]!;
await text(process.stdin).catch(() => '');
// A copy may still be writing into the folder. A run's own reaper may be removing disks in it, and
// `rmSync` would stop at the first file that has vanished, without an error. `rm` continues.
await rm(folder, { recursive: true, force: true, maxRetries: 10 });
removeLockOf(ownerOfFolder(folder));
