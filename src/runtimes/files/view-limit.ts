/**
 * Limits what programs write to their views (`views.ts`). The run ends with an error before the
 * file system is full, because a program that then failed would look like a bug of the system.
 */
import { readdirSync, statfsSync } from 'node:fs';
import { setInterval as every } from 'node:timers/promises';
import { execa } from 'execa';
import { environmentError, usageError } from '../../core/errors.ts';

export interface ViewLimit {
  readonly megabytes: number;
  /** The size of the file system. The margin is for what is written between two checks. */
  readonly hardBytes: number;
}

export interface LimitWatch extends Disposable {
  /** Aborted with an environment error when the limit is exceeded. */
  readonly full: AbortSignal;
  /** Measures now, and resolves with whether anything has been written. */
  readonly check: () => Promise<boolean>;
}

const variable = 'DSP_PRIVATE_FILES_MB';
const megabyte = 2 ** 20;
const megabytesPerView = 1024;
const checkEveryMs = 500;

/** The limit for that many views together. */
export function limitOfViews(count: number): ViewLimit {
  const given = process.env[variable];
  if (given && !/^[1-9]\d{0,8}$/.test(given))
    throw usageError(`${variable} is "${given}": expected a number of megabytes, such as 4096`);
  const affordable = Math.floor(process.availableMemory() / 4 / megabyte);
  const megabytes = given ? Number(given) : Math.min(count * megabytesPerView, affordable);
  return { megabytes, hardBytes: Math.ceil(1.25 * megabytes) * megabyte };
}

interface WatchedLayers {
  readonly owner: string;
  readonly layers: string;
  /** The process in whose mount namespace the layers are. */
  readonly holder: number;
  readonly limit: ViewLimit;
}

export function watchLimit({ owner, layers, holder, limit }: WatchedLayers): LimitWatch {
  const full = new AbortController();
  const disposed = new AbortController();
  // A tmpfs is mounted only in the holder's namespace.
  const isOnDisk = readdirSync(layers).length > 0;
  const measure = async (): Promise<number> =>
    isOnDisk ? bytesBelow(layers) : bytesUsedIn(`/proc/${holder}/root${layers}`);
  // The holder ends with the run, and then nothing is left to limit.
  const usedBytes = (): Promise<number> => measure().catch(() => 0);
  const atFirst = usedBytes();
  const check = async (): Promise<boolean> => {
    const bytes = (await usedBytes()) - (await atFirst);
    if (bytes > limit.megabytes * megabyte)
      full.abort(
        environmentError(
          `${owner} wrote more than ${limit.megabytes} MB to private copies of this host's files`,
          `remove what is no longer needed, keep a node's data in its dataFolder, or raise ${variable}`,
        ),
      );
    return bytes > 0;
  };
  const poll = async (): Promise<void> => {
    const intervalMs = isOnDisk ? 10 * checkEveryMs : checkEveryMs;
    for await (const _ of every(intervalMs, undefined, { signal: disposed.signal, ref: false }))
      await check();
  };
  // It ends only by the abort.
  poll().catch(() => {});
  return { full: full.signal, check, [Symbol.dispose]: () => disposed.abort() };
}

function bytesUsedIn(fileSystem: string): number {
  const { blocks, bfree, bsize } = statfsSync(fileSystem);
  return (blocks - bfree) * bsize;
}

/** `du` fails if a file vanishes meanwhile, and still prints the sum. */
async function bytesBelow(folder: string): Promise<number> {
  const { stdout } = await execa('du', ['-sk', folder], { reject: false });
  return 1024 * Number.parseInt(stdout, 10);
}
