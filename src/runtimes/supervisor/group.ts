/**
 * Signals and inspects the operating system processes of a node. They share one process group,
 * whose id is the pid of its leader. Some servers start processes in other groups, as PostgreSQL
 * does for every connection; these are found as descendants. Processes are never looked up by name.
 */
import type { PidMark } from './pid-mark.ts';
import {
  allProcesses,
  fromProc,
  probe,
  type ProcessStatus,
  processStatus,
} from './process-table.ts';

export type GroupState = 'running' | 'stopped' | 'gone';

/** Sends a signal to every process of a node that started after `since`, and returns their pids. */
export function signalNode(
  leader: number,
  signal: NodeJS.Signals,
  since?: PidMark,
): readonly number[] {
  if (stopsFirst(signal)) send(-leader, 'SIGSTOP');
  const members = signalAll(() => groupMembersOf(leader, since), signal);
  send(-leader, signal);
  return members;
}

/**
 * Sends a signal to the processes that `find` returns, and returns their pids. For SIGSTOP and
 * SIGKILL, each is stopped as soon as it is found, so that it cannot start another one unnoticed.
 */
export function signalAll(
  find: () => readonly number[],
  signal: NodeJS.Signals,
): readonly number[] {
  const pids = stopsFirst(signal) ? stopAll(find) : find();
  for (const pid of pids) send(pid, signal);
  return pids;
}

const stopsFirst = (signal: NodeJS.Signals): boolean =>
  signal === 'SIGSTOP' || signal === 'SIGKILL';

/**
 * Sends a signal to the leader alone. If that is `unshare --fork`, as for PostgreSQL, its child
 * gets the signal, because `unshare` ignores SIGINT and SIGTERM and forwards nothing.
 */
export function signalLeader(leader: number, signal: NodeJS.Signals): void {
  const members = fromProc(leader)?.name === 'unshare' ? groupMembersOf(leader) : [];
  send(members.find((pid) => parentOf(pid) === leader) ?? leader, signal);
}

/** Stops processes until `find` returns no new ones, and returns all their pids. */
function stopAll(find: () => readonly number[]): readonly number[] {
  const stopped = new Set<number>();
  for (;;) {
    const found = find().filter((pid) => !stopped.has(pid));
    if (found.length === 0) return [...stopped];
    for (const pid of found) {
      send(pid, 'SIGSTOP');
      stopped.add(pid);
    }
  }
}

/**
 * A negative pid means a group. Processes that have exited are ignored, and so is a single process
 * that this user may not signal, as the system does for members of a group.
 */
function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ESRCH') return;
    if (code !== 'EPERM' || (pid < 0 && hasProtectedMember(-pid))) throw error;
  }
}

/**
 * Whether the group has a live process that this user may not signal. EPERM alone does not show
 * that, because macOS also gives it for a group in which only zombies are left.
 */
const hasProtectedMember = (leader: number): boolean =>
  allProcesses().some(
    ({ pid, group, state }) =>
      group === leader && stateOf(state) !== 'gone' && probe(pid) === 'EPERM',
  );

/** The state of the group's leader; a zombie counts as gone. */
export const groupState = (leader: number): GroupState => stateOf(processStatus(leader)?.state);

/**
 * Like `groupState`, for a group that was not paused. A traced process stops briefly for its
 * tracer, and then looks as it does after SIGSTOP.
 */
export function unpausedState(leader: number): GroupState {
  const letter = processStatus(leader)?.state;
  return letter === 't' ? 'running' : stateOf(letter);
}

/**
 * Like `groupState`, for a group that was sent SIGSTOP. A process in an uninterruptible wait stops
 * only when that wait ends. A shell waits so in `vfork` until its child calls `exec`, which a
 * stopped child never does. If it counted as running, healing would not resume it.
 */
export function pausedState(leader: number): GroupState {
  const letter = processStatus(leader)?.state;
  // macOS calls this state U.
  return letter === 'D' || letter === 'U' ? 'stopped' : stateOf(letter);
}

function stateOf(letter: string | undefined): GroupState {
  if (letter === undefined || letter === 'Z' || letter === 'X') return 'gone';
  return letter === 'T' || letter === 't' ? 'stopped' : 'running';
}

/** The processes of the group and all their descendants. A daemon may lead no group. */
export const groupMembersOf = (leader: number, since?: PidMark): readonly number[] =>
  withDescendants(allProcesses(since), ({ pid, group }) => group === leader || pid === leader);

function withDescendants(
  all: readonly ProcessStatus[],
  isRoot: (status: ProcessStatus) => boolean,
): readonly number[] {
  const members = new Set<number>();
  // Repeat until no descendant is added, because a child may be listed before its parent.
  for (let previousCount = -1; previousCount < members.size;) {
    previousCount = members.size;
    for (const status of all)
      if (isRoot(status) || members.has(status.parent)) members.add(status.pid);
  }
  return [...members];
}

/** The CPU time of a node's processes and of their finished children. Linux only. */
export const cpuSecondsOf = (leader: number): number =>
  cpuSecondsOfAll(process.platform === 'linux' ? groupMembersOf(leader) : []);

/** The same for a process and its descendants, in whatever groups they are. */
export const cpuSecondsOfTree = (root: number): number =>
  cpuSecondsOfAll(withDescendants(allProcesses(), ({ pid }) => pid === root));

const cpuSecondsOfAll = (pids: readonly number[]): number =>
  pids.reduce((sum, pid) => sum + (fromProc(pid)?.cpuTicks ?? 0), 0) / ticksPerSecond;

const ticksPerSecond = 100;

/**
 * The start time of a process, which distinguishes it from a later one with the same pid. Undefined
 * if it cannot be read, and for a process that has ended, including a zombie.
 */
export function startTimeOf(pid: number): string | undefined {
  const status = processStatus(pid);
  return stateOf(status?.state) === 'gone' ? undefined : status?.start || undefined;
}

/** The parent, which may be an adoptive one. Linux only. */
export const parentOf = (pid: number): number | undefined => fromProc(pid)?.parent;
