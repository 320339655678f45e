/** `fs.watch` and `fs.promises.watch` on a simulated disk, with the events of Linux. */
import { on } from 'node:events';
import { basename, join, matchesGlob } from 'node:path';
import type { FileTree } from '../../../runtimes/disks/model/file-tree.ts';
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import { throwIfAborted } from '../system-error.ts';
import { type FsOptions, optionsOf, pathArgument, textOrBytes } from './arguments.ts';
import { type FileEventType, subscribe } from './file-events.ts';
import { pageCacheWork } from './operation.ts';
import type { Storage } from './storage.ts';
import { Watcher, type WatcherHost } from './watcher.ts';

type Pattern = string | RegExp | ((name: string) => boolean);

interface WatchOptions extends FsOptions {
  readonly ignore?: Pattern | readonly Pattern[];
}

/** Receives an event. `name` is relative to the watched path, or undefined for that path itself. */
type Report = (type: FileEventType, name?: string) => void;

interface WatchCalls {
  readonly watch: (file: unknown, ...args: readonly unknown[]) => Watcher;
  /** `fs.promises.watch`. */
  readonly iterate: (file: unknown, options?: unknown) => AsyncGenerator<object>;
}

export function watchCalls(host: WatcherHost, { paths, disk }: Storage): WatchCalls {
  const find = (path: string, { throwIfNoEntry }: FsOptions): Inode | undefined => {
    try {
      const tolerated = throwIfNoEntry === false ? (['ENOENT'] as const) : [];
      return paths.existingOr(tolerated, path, { syscall: 'watch', path })?.inode;
    } catch (error) {
      throw Object.assign(error as Error, { filename: path });
    }
  };
  const watch = (file: unknown, ...args: readonly unknown[]): FSWatcher => {
    const path = pathArgument(file);
    const options = optionsOf(args[0]);
    const inode = find(path, options);
    const watcher = new FSWatcher(host, basename(path), options, (report) => {
      // With `throwIfNoEntry: false`, a missing path gets a watcher that never fires.
      if (inode === undefined) return () => {};
      return options.recursive ? subscribeTree(disk.tree, inode, report) : subscribe(inode, report);
    });
    const listener = args.find((each): each is () => void => typeof each === 'function');
    if (listener !== undefined) watcher.on('change', listener);
    return inode === undefined ? watcher.unref() : watcher;
  };
  async function* iterate(file: unknown, options?: unknown): AsyncGenerator<object> {
    const { signal } = optionsOf(options);
    throwIfAborted(signal);
    const watcher = watch(file, options);
    try {
      for await (const event of on(watcher, 'change', { signal })) {
        const [eventType, filename] = event as unknown[];
        yield { __proto__: null, eventType, filename };
      }
    } finally {
      watcher.close();
    }
  }
  return { watch, iterate };
}

class FSWatcher extends Watcher {
  readonly #options: WatchOptions;
  readonly #unsubscribe: () => void;
  /** The latest event, until it has been emitted. */
  #lastQueued: { readonly type: FileEventType; readonly name: string } | undefined;

  /**
   * `ownName` is reported for events of the watched path itself. `start` subscribes to the events,
   * and returns a function that unsubscribes.
   */
  constructor(
    host: WatcherHost,
    ownName: string,
    options: WatchOptions,
    start: (report: Report) => () => void,
  ) {
    super(host, options.persistent);
    this.#options = options;
    this.#unsubscribe = start((type, name = ownName) => this.#enqueue(type, name));
    if (options.signal?.aborted) process.nextTick(this.#abort);
    else options.signal?.addEventListener('abort', this.#abort);
  }

  close(): void {
    this.#options.signal?.removeEventListener('abort', this.#abort);
    this.#unsubscribe();
    this.finish('close');
  }

  readonly #abort = (): void => this.close();

  #enqueue(type: FileEventType, name: string): void {
    const last = this.#lastQueued;
    // inotify merges a modification with an identical one that is still unread.
    if (type === 'change' && last?.type === type && last.name === name) return;
    const event = (this.#lastQueued = { type, name });
    this.schedule(pageCacheWork.ms, () => {
      if (this.#lastQueued === event) this.#lastQueued = undefined;
      const { ignore, encoding } = this.#options;
      if ([ignore ?? []].flat().some((pattern) => matches(name, pattern))) return;
      this.emit('change', type, textOrBytes(Buffer.from(name), { encoding: encoding ?? 'utf8' }));
    });
  }
}

function matches(name: string, pattern: Pattern): boolean {
  if (typeof pattern === 'function') return pattern(name);
  if (typeof pattern !== 'string') return pattern.test(name);
  return matchesGlob(pattern.includes('/') ? name : basename(name), pattern);
}

/**
 * Subscribes to a folder and all folders below it, including those created later. `visited` stops
 * the cycles that mounts and symbolic links can form.
 */
function subscribeTree(
  tree: FileTree,
  top: Inode,
  report: Report,
  visited = new Set<Inode | string>(),
): () => void {
  if (top.kind === 'file') return subscribe(top, report);
  /** The function that unsubscribes from each subfolder, by its name. */
  const unsubscribeByName = new Map<string, () => void>();
  /** Drops the old subscription for an entry, and subscribes anew if the entry is a folder. */
  const follow = (name: string): void => {
    unsubscribeByName.get(name)?.();
    unsubscribeByName.delete(name);
    const child = tree.child(top, name);
    // `real` is the resolved path of a folder that comes from the real host.
    if (child?.kind !== 'folder' || visited.has(child.real ?? child)) return;
    // Events of the subfolder itself are dropped, because this folder reports them too.
    const fromChild: Report = (type, below) => void (below && report(type, join(name, below)));
    unsubscribeByName.set(name, subscribeTree(tree, child, fromChild, visited));
  };
  visited.add(top.real ?? top);
  for (const name of tree.names(top)) follow(name);
  const unsubscribe = subscribe(top, (type, name) => {
    if (type === 'rename' && name !== undefined) follow(name);
    report(type, name);
  });
  return () => {
    visited.delete(top.real ?? top);
    unsubscribe();
    for (const each of unsubscribeByName.values()) each();
  };
}
