/**
 * Starts PostgreSQL as a process of this host. PostgreSQL refuses to run as root, so it runs as
 * another user in a user namespace. Where there are no namespaces, root switches users by setuid,
 * and any other user runs it directly. The wrappers also ensure that a kill leaves no shared memory
 * behind.
 */
import { otherUser, otherUserId } from '../../core/host/other-user.ts';
import type { ServerNode } from '../../core/seams/role.ts';
import { postgresFlags } from './postgres-template.ts';

/** Wraps the server's command. No server is running on `dataFolder`, so any pid file is stale. */
export function asProcess(
  node: ServerNode,
  dataFolder: string,
  server: readonly string[],
): string[] {
  // `prefix` is the command that switches the user by this method.
  const { method, prefix } = otherUser();
  // The default, POSIX shared memory, would stay in /dev/shm after a kill.
  const withMemory = (type: string) => [
    ...server,
    ...postgresFlags({ dynamic_shared_memory_type: type }),
  ];
  if (method === 'namespace') {
    // `outer` mounts the data folder. `inner` switches the user, in new IPC and PID namespaces.
    const outer = ['unshare', '--mount', 'sh', '-c', inNamespaces, 'sh', dataFolder];
    const inner = [...prefix, '--ipc', '--pid', '--kill-child'];
    return [...outer, node.temporaryFolder, ...inner, ...withMemory('sysv')];
  }
  const handOver = method === 'setuid' ? ['sh', '-c', changeOwner, dataFolder] : [];
  const start = ['sh', '-c', withoutNamespaces, dataFolder];
  return [...handOver, ...prefix, ...start, ...withMemory('mmap')];
}

/**
 * A script that mounts the data folder ($1) at `db` in the temporary folder ($2), and runs the
 * remaining arguments on it. The server's user cannot enter other users' folders as root can, so it
 * needs a path that it can reach. Its processes and System V memory end with its namespaces.
 */
const inNamespaces = `set -e
rm -f "$1/postmaster.pid"
cd "$2"
mkdir -p db
mount --bind "$1" db
shift 2
exec "$@" -D db`;

/** A script that gives the data folder ($0) to the other user, and runs its arguments. */
const changeOwner = `chown -R ${otherUserId}:${otherUserId} "$0" && exec "$@"`;

/**
 * A script that runs its arguments on the data folder ($0), and marks the server's shared memory
 * for removal in the background.
 *
 * The server always creates one System V segment, and writes its id into line 7 of the pid file.
 * Once that is marked for removal, the kernel frees it with the server's last process. The subshell
 * must exit with 0: it becomes the server's child, and any other status counts as a crash.
 */
const withoutNamespaces = `rm -f "$0/postmaster.pid"
(
  until id=$(sed -n '7s/.* //p' "$0/postmaster.pid"); [ -n "$id" ]; do sleep 0.02; done
  ipcrm -m "$id"
  exit 0
) </dev/null >/dev/null 2>&1 &
exec "$@" -D "$0"`;
