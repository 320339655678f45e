/** `fs.watchFile` and `fs.unwatchFile`, which poll a path in virtual time. */
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import { invalidType, type FsOptions, optionsOf, pathArgument } from './arguments.ts';
import { pageCacheWork } from './operation.ts';
import { statsOf } from './stats.ts';
import type { Storage } from './storage.ts';
import { Watcher, type WatcherHost } from './watcher.ts';

/** The default of Node.js. */
const defaultIntervalMs = 5007;

export function watchFileCalls(host: WatcherHost, { paths, disk }: Storage) {
  /** By absolute path. All listeners of a path share one watcher. */
  const watchers = new Map<string, StatWatcher>();
  return {
    watchFile(file: unknown, second?: unknown, third?: unknown): Watcher {
      const path = paths.absolute(pathArgument(file));
      const listener = typeof second === 'object' && second !== null ? third : second;
      if (typeof listener !== 'function')
        throw invalidType('listener', 'of type function', listener);
      const find = (): Inode | undefined =>
        paths.existingOr(['ENOENT', 'ENOTDIR'], path, { syscall: 'stat' })?.inode;
      const options = optionsOf(second);
      const missing = zeroed(statsOf(disk.tree.root, options.bigint));
      const watcher = watchers.get(path) ?? new StatWatcher(host, options, find, missing);
      watchers.set(path, watcher);
      return watcher.on('change', listener as () => void);
    },
    unwatchFile(file: unknown, listener?: unknown): void {
      const path = paths.absolute(pathArgument(file));
      const watcher = watchers.get(path);
      if (typeof listener === 'function') watcher?.off('change', listener as () => void);
      else watcher?.removeAllListeners('change');
      if (watcher?.listenerCount('change') !== 0) return;
      watcher.stop();
      watchers.delete(path);
    },
  };
}

/** Polls one path, and emits `change` with the current and the previous stats. */
class StatWatcher extends Watcher {
  /** `find` looks up the path. `missing` holds the all-zero stats that stand for a missing file. */
  constructor(
    host: WatcherHost,
    options: FsOptions,
    find: () => Inode | undefined,
    missing: object,
  ) {
    super(host, options.persistent);
    // As in libuv, a file that reappears is compared with its state before the removal.
    let lastFound = missing;
    // Undefined until the first poll, which reports only a missing file.
    let version: string | undefined;
    const poll = (): void => {
      this.schedule(Math.max(1, options.interval ?? defaultIntervalMs), poll);
      const inode = find();
      const previous = lastFound;
      const previousVersion = version;
      version = versionOf(inode);
      if (version === previousVersion) return;
      if (inode === undefined) return void this.emit('change', missing, previous);
      lastFound = statsOf(inode, options.bigint);
      if (previousVersion !== undefined) this.emit('change', lastFound, previous);
    };
    this.schedule(pageCacheWork.ms, poll);
  }

  stop(): void {
    this.finish('stop');
  }
}

/** A fingerprint that changes whenever a poll should report the file. */
function versionOf(inode: Inode | undefined): string {
  if (inode === undefined) return 'missing';
  const { modifiedMs, changedMs, mode } = inode.attributes;
  return [inode.number, inode.kind === 'file' && inode.size, modifiedMs, changedMs, mode].join();
}

function zeroed(stats: object): object {
  for (const [key, value] of Object.entries(stats))
    Reflect.set(stats, key, typeof value === 'bigint' ? 0n : 0);
  return stats;
}
