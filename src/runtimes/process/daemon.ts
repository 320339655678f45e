/** Follows a server that detaches from the process which dsp has started. */
import { setTimeout as wait } from 'node:timers/promises';
import { environmentError } from '../../core/errors.ts';
import { groupState, parentOf } from '../supervisor/group.ts';
import { hasListener } from './connections.ts';

const pollMs = 20;
const reapingSecondsMax = 10;
const ending = 'the exit of its daemon';

/**
 * Resolves when the daemon has ended, whose exit status only its parent learns. `find` lists the
 * node's processes, and `onFound` gets the one that leads the others. Until one of them listens, it
 * may fork again. After that, a helper that outlives it does not keep the node alive.
 */
export async function followDaemon(
  find: () => readonly number[],
  onFound: (pid: number) => void,
): Promise<string> {
  let last: number | undefined;
  for (;;) {
    const pids = find().filter((pid) => groupState(pid) !== 'gone');
    const roots = pids.filter((pid) => !pids.includes(parentOf(pid) ?? 0));
    if (roots.length === 0) break;
    const server = roots.find(hasListener);
    last = server ?? roots.at(-1)!;
    onFound(last);
    if (server !== undefined) {
      while (groupState(server) !== 'gone') await wait(pollMs);
      // A server that listens first and forks then has handed its socket to a child.
      if (!find().some(hasListener)) break;
    }
    await wait(pollMs);
  }
  if (last !== undefined) await untilReaped(last);
  return ending;
}

/**
 * A daemon's parent is the host's init process, which may take seconds to reap it. Until then, a
 * server that starts would take the pid in its pid file for a running one.
 */
async function untilReaped(pid: number): Promise<void> {
  const deadline = performance.now() + reapingSecondsMax * 1000;
  while (isZombie(pid) && performance.now() < deadline) await wait(pollMs);
}

/** Call it once `followDaemon` has resolved. */
export function requireReaped(node: string, pid: number): void {
  if (isZombie(pid))
    throw environmentError(
      `the daemon of ${node} is still a zombie, because this host's init process does not reap it`,
      'run the server in the foreground, or start this container with --init',
    );
}

const isZombie = (pid: number): boolean =>
  groupState(pid) === 'gone' && parentOf(pid) !== undefined;
