/**
 * Gives each server its own `/dev/shm`, System V IPC objects and POSIX message queues. As on a
 * machine, they outlive its process, and each boot begins without them.
 *
 * One holder has a mount namespace with a tmpfs, in which each node has a folder. A process can
 * bind only mounts of its own namespace, so the run's other mount namespaces are nested in that
 * one. A further holder keeps the IPC namespace of a node's current boot; see ipc_namespaces(7).
 * The kernel frees all of it with the last process, however the run ends.
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { realPath } from '../../core/host/paths.ts';
import { userNamespaceFlags } from '../../core/host/privileges.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Boot } from '../disks/machines.ts';
import { namespaceFailure } from '../network/namespace-failure.ts';
import {
  holdNamespaces,
  inMountsOf,
  type NamespaceHolder,
} from '../supervisor/namespace-holder.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import { hostEntriesFor, shmFolder, type UsedPaths } from './host-memory.ts';

/** The memory of a node in its current boot. */
export interface NodeMemory {
  prefixes(workingFolder: string, settings: UsedPaths['settings']): MemoryPrefixes;
}

interface MemoryPrefixes {
  /** Enters the node's IPC namespace. It must precede the prefixes of files and disks. */
  readonly enter: readonly string[];
  /** Mounts its `/dev/shm`, under `underHostsFile`. */
  readonly mount: readonly string[];
}

export interface SharedMemory extends Disposable {
  /** Enters the mount namespace with the tmpfs. */
  readonly namespace: readonly string[];
  /** The node must be dead. A `boot` other than that of its last start empties its memory. */
  of(node: NodeId, boot: Boot | undefined): Promise<NodeMemory>;
}

/**
 * `networkPrefix` enters the run's network, whose user namespace must contain the others. Resolves
 * with the reason if this host does not allow it.
 */
export async function openSharedMemory(
  spec: Pick<ClusterSpec, 'runFolder' | 'needs' | 'storage' | 'warn'>,
  supervisor: Supervisor,
  networkPrefix: readonly string[],
): Promise<SharedMemory | string> {
  // The folders of nodes are beside this one. The dot avoids a clash with a node's name.
  const folder = join(realPath(resolve(supervisor.temporaryFolder)), '.memory');
  mkdirSync(folder, { recursive: true });
  // `--ipc` shows before any node starts whether this host has such namespaces.
  const unshare = ['unshare', '--mount', '--ipc', ...userNamespaceFlags];
  const prefix = [...networkPrefix, ...unshare, 'sh', '-c', mountTmpfs, folder];
  const root = await holdNamespaces(prefix, supervisor, 'shared memory');
  if (typeof root === 'string') return namespaceFailure({ stderr: root });

  const namespace = inMountsOf(root.pid, '.');
  const boots = new Map<
    NodeId,
    { readonly id: string | undefined; readonly holder: NamespaceHolder }
  >();
  const inUse = new Set<NamespaceHolder>();
  // A node that cannot enter a lost namespace would look like one that fails to restart.
  const watch = (holder: NamespaceHolder): void => {
    inUse.add(holder);
    void holder.ended.then(
      () =>
        inUse.has(holder) &&
        spec.storage?.report('the shared memory of the nodes', 'its process ended'),
    );
  };
  watch(root);

  const holderOf = async (node: NodeId, id: string | undefined): Promise<NamespaceHolder> => {
    const last = boots.get(node);
    if (last !== undefined && last.id === id) return last.holder;
    if (last !== undefined) inUse.delete(last.holder);
    const script = ['sh', '-c', emptyMemory, join(folder, node), ...hostLimits(), '--'];
    const [holder] = await Promise.all([
      holdNamespaces(
        [...namespace, 'unshare', '--ipc', ...script],
        supervisor,
        `memory of ${node}`,
      ),
      last?.holder.release(),
    ]);
    if (typeof holder === 'string')
      throw environmentError(`cannot create the shared memory of ${node}: ${holder}`);
    boots.set(node, { id, holder });
    watch(holder);
    return holder;
  };
  const folders = [spec.runFolder, supervisor.temporaryFolder, '.', import.meta.dirname];
  const warned = new Set<string>();
  const visibleEntries = (used: UsedPaths): readonly string[] => {
    const { ofRun, named } = hostEntriesFor(used);
    for (const name of spec.needs.includes('disks.lose-power') ? named : []) {
      if (warned.has(name)) continue;
      warned.add(name);
      spec.warn?.(
        `${join(shmFolder, name)} exists on this host, so a power loss does not empty it`,
      );
    }
    return [...ofRun, ...named];
  };
  return {
    namespace,
    async of(node, boot) {
      const { pid } = await holderOf(node, boot?.id);
      return {
        prefixes(workingFolder, settings) {
          const entries = visibleEntries({ workingFolder, folders, settings });
          return {
            enter: inMountsOf(pid, workingFolder, 'ipc'),
            mount: ['sh', '-c', mountMemory, join(folder, node), ...entries, '/'],
          };
        },
      };
    },
    [Symbol.dispose]: () => inUse.clear(),
  };
}

const mountTmpfs = 'mount -n -t tmpfs -o nosuid,nodev shm "$0" && exec "$@"';

/**
 * Empties the folder `$0`, and writes each `FILE VALUE` pair before `--`. The host's entries are
 * mounted only in the namespace of a start, so `rm` cannot reach them. A limit that this user may
 * not set keeps its default.
 */
const emptyMemory = `rm -rf "$0" && mkdir -m 1777 "$0" || exit
while [ "$1" != -- ]; do { echo "$2" >"$1"; } 2>/dev/null; shift 2; done
shift
exec "$@"`;

/** A new IPC namespace has the kernel's defaults, but a server may need the host's tuning. */
const limitFiles: readonly string[] = [
  ...['msgmax', 'msgmnb', 'msgmni', 'sem', 'shmall', 'shmmax', 'shmmni'].map(
    (name) => `/proc/sys/kernel/${name}`,
  ),
  ...['msg_default', 'msg_max', 'msgsize_default', 'msgsize_max', 'queues_max'].map(
    (name) => `/proc/sys/fs/mqueue/${name}`,
  ),
];

const hostLimits = (): string[] =>
  limitFiles.flatMap((path) => (existsSync(path) ? [path, readFileSync(path, 'utf8').trim()] : []));

/**
 * Mounts the folder `$0` as /dev/shm, with the host's entries that are named before `/`.
 * /dev/mqueue lists the queues of the namespace that has mounted it. Without root, a start may not
 * mount its own, so an empty folder hides the host's; `mq_open` needs neither.
 */
const mountMemory = `while [ "$1" != / ]; do
  if [ -d "${shmFolder}/$1" ]; then mkdir -p "$0/$1"; else : >>"$0/$1"; fi
  mount -n --rbind "${shmFolder}/$1" "$0/$1" || exit
  shift
done
shift
[ ! -d ${shmFolder} ] || mount -n --rbind "$0" ${shmFolder} || exit
[ ! -d /dev/mqueue ] || mount -n -t mqueue mqueue /dev/mqueue 2>/dev/null || mount -n -t tmpfs mqueue /dev/mqueue
exec "$@"`;
