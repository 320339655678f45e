/**
 * File change notifications, modelled on inotify. Subscriptions are by inode, so a node also sees
 * the changes of other nodes on a shared volume.
 */
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import { currentProcess, type NodeProcess } from '../../process/node-process.ts';
import type { PathEntry } from './path-resolver.ts';

export type FileEventType = 'change' | 'rename';

/** `name` is an entry of the watched folder, or undefined for the watched inode itself. */
type Listener = (type: FileEventType, name?: string) => void;
type Entry = Pick<PathEntry, 'folder' | 'name'>;

/** The listeners of each inode, each with the simulated process that registered it. */
const subscriptions = new WeakMap<Inode, Map<Listener, NodeProcess | undefined>>();
/**
 * The latest known folder and name of each inode. A write through a descriptor has no path, so it
 * needs these to notify the folder's watchers.
 */
const entries = new WeakMap<Inode, Entry>();

/** Returns a function that unsubscribes. The listener runs inside the call that made the change. */
export function subscribe(inode: Inode, listener: Listener): () => void {
  const listeners = liveListeners(inode) ?? new Map<Listener, NodeProcess | undefined>();
  subscriptions.set(inode, listeners.set(listener, currentProcess()));
  return () => void listeners.delete(listener);
}

/** Records the name under which the inode's folder reports changes to it. */
export const rememberEntry = (inode: Inode, entry: Entry): void => void entries.set(inode, entry);

/** Reports a change of content or attributes to the watchers of the inode and of its folder. */
export function notifyModified(inode: Inode, entry = entries.get(inode)): void {
  // libuv reports any event with inotify's directory bit as a rename.
  const type = inode.kind === 'file' ? 'change' : 'rename';
  if (entry !== undefined) notify(entry.folder, type, entry.name);
  notify(inode, type);
}

/** An entry was created, removed or replaced. `unlinked` is the inode that it referred to. */
export function notifyEntry({ folder, name }: Entry, unlinked?: Inode): void {
  // inotify reports the lower link count as a change, and the loss of the last link as a deletion.
  if (unlinked?.kind === 'file') notify(unlinked, 'change');
  if (unlinked !== undefined && unlinked.links <= 0) notify(unlinked, 'rename');
  notify(folder, 'rename', name);
}

/** Reports a rename to both folders and to the inode. `to.inode` is what it replaced, if any. */
export function notifyMoved(inode: Inode, from: Entry, to: PathEntry): void {
  rememberEntry(inode, { folder: to.folder, name: to.name });
  notifyEntry(from);
  notifyEntry(to, to.inode);
  notify(inode, 'rename');
}

function notify(inode: Inode, type: FileEventType, name?: string): void {
  for (const listener of liveListeners(inode)?.keys() ?? []) listener(type, name);
}

/**
 * Returns the inode's listeners, after removing those of dead processes. A killed program never
 * unsubscribes, and its listeners would keep all of it in memory.
 */
function liveListeners(inode: Inode): Map<Listener, NodeProcess | undefined> | undefined {
  const listeners = subscriptions.get(inode);
  for (const [listener, process] of listeners ?? [])
    if (process?.state === 'dead') listeners?.delete(listener);
  return listeners;
}
