/**
 * Hides the Unix sockets of this host's databases from a program. A network namespace does not
 * block them, and libpq and MySQL's clients use them when no host is set at all.
 */
import { globSync, readFileSync } from 'node:fs';
import { hasDatabaseRole } from './refuse-strays.ts';
import { type Guarded, isAllowed } from './stray-addresses.ts';

const socketsByRun = new WeakMap<Guarded, readonly string[]>();

/** A command prefix that hides the sockets. It must run as root of a private mount namespace. */
export function hidingSockets(spec: Guarded): readonly string[] {
  const paths = socketsToHide(spec);
  return paths.length === 0 ? [] : ['sh', '-c', hide, 'sh', ...paths, '--'];
}

/** Like `hidingSockets`, for any system, and also for the daemons that start containers. */
export function hidingServerSockets(): readonly string[] {
  const daemons = globSync('/run/{docker.sock,podman/podman.sock,containerd/containerd.sock}');
  return ['sh', '-c', hide, 'sh', ...databaseSockets(), ...daemons, '--'];
}

/** The list is cached at a run's first call, before any of its nodes has created a socket. */
export function socketsToHide(spec: Guarded): readonly string[] {
  if (!hasDatabaseRole(spec.system)) return [];
  const paths =
    socketsByRun.get(spec) ?? databaseSockets().filter((path) => !isAllowed(spec, { path }));
  socketsByRun.set(spec, paths);
  return paths;
}

/**
 * Mounts /dev/null over each path before `--`, and runs the rest as a command. A failure is ignored
 * unless the path is still a socket: it may have gone, or be in a folder that this user cannot
 * enter.
 */
const hide = `while [ "$1" != -- ]; do
  mount --bind /dev/null "$1" 2>/dev/null || [ ! -S "$1" ] || { echo "error: cannot hide $1" >&2; exit 1; }
  shift
done
shift
exec "$@"`;

function databaseSockets(): string[] {
  const bound = [...readFileSync('/proc/net/unix', 'utf8').matchAll(/ \d+ (\/.*)$/gm)];
  // The table lacks the sockets of other network namespaces, such as a container's.
  const wellKnown = globSync('/run/{postgresql,mysqld,redis,valkey}/{.s.PGSQL.*[0-9],*.sock}');
  return [...new Set([...bound.map(([, path]) => path!), ...wellKnown])].filter((path) =>
    databaseSocket.test(path),
  );
}

/** Matches database sockets. PostgreSQL's port 1 is excluded: dsp builds its templates there. */
const databaseSocket = /\/\.s\.PGSQL\.\d\d+$|(mysql|mariadb|redis|valkey|mongo|memcache)[^/]*$/i;
