/**
 * The operating system's processes of a node. They share one process group, whose id is the pid of
 * its leader. Some servers start processes in other groups, as PostgreSQL does for every
 * connection: these are found as descendants. Processes are never looked up by name.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

export type GroupState = 'running' | 'stopped' | 'gone';

/**
 * Sends a signal to every process of the node and returns their pids. For SIGSTOP and SIGKILL, each
 * process is stopped as soon as it is found, so that it cannot start another one unnoticed.
 */
export function signalNode(leader: number, signal: NodeJS.Signals): readonly number[] {
  const members =
    signal === 'SIGSTOP' || signal === 'SIGKILL' ? stopAll(leader) : membersOf(leader);
  for (const pid of members) send(pid, signal);
  send(-leader, signal);
  return members;
}

/**
 * Sends a signal to the leader alone. If that is `unshare --fork`, as for PostgreSQL, its child
 * gets the signal, because `unshare` ignores SIGINT and SIGTERM and forwards nothing.
 */
export function signalLeader(leader: number, signal: NodeJS.Signals): void {
  const members = fromProc(leader)?.name === 'unshare' ? membersOf(leader) : [];
  send(members.find((pid) => parentOf(pid) === leader) ?? leader, signal);
}

function stopAll(leader: number): readonly number[] {
  send(-leader, 'SIGSTOP');
  const stopped = new Set<number>();
  for (;;) {
    const found = membersOf(leader).filter((pid) => !stopped.has(pid));
    if (found.length === 0) return [...stopped];
    for (const pid of found) {
      send(pid, 'SIGSTOP');
      stopped.add(pid);
    }
  }
}

/**
 * A negative pid means a group. Processes that have ended are ignored, and so is a single process
 * that must not be signalled: the system does the same for members of a group.
 */
function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ESRCH' && !(code === 'EPERM' && pid > 0)) throw error;
  }
}

/** The state of the group's leader; a zombie counts as gone. */
export const groupState = (leader: number): GroupState => stateOf(processStatus(leader)?.state);

/**
 * The same for a group that was not paused. A traced process stops briefly for its tracer, and
 * looks then as it does after SIGSTOP.
 */
export function unpausedState(leader: number): GroupState {
  const letter = processStatus(leader)?.state;
  return letter === 't' ? 'running' : stateOf(letter);
}

function stateOf(letter: string | undefined): GroupState {
  if (letter === undefined || letter === 'Z' || letter === 'X') return 'gone';
  return letter === 'T' || letter === 't' ? 'stopped' : 'running';
}

/** The running processes of the group and all their running descendants. Linux only. */
export function membersOf(leader: number): readonly number[] {
  if (process.platform !== 'linux') return [];
  const all = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      const status = fromProc(Number(name));
      return status === undefined ? [] : [{ pid: Number(name), ...status }];
    });
  const members = new Set<number>();
  for (let before = -1; before < members.size;) {
    before = members.size;
    for (const { pid, parent, group } of all)
      if (group === String(leader) || members.has(Number(parent))) members.add(pid);
  }
  return [...members];
}

/** The CPU time of a node's processes and of their finished children. Linux only. */
export const cpuSecondsOf = (leader: number): number =>
  membersOf(leader).reduce((sum, pid) => sum + (fromProc(pid)?.cpuTicks ?? 0), 0) / ticksPerSecond;

const ticksPerSecond = 100;

/**
 * The start time of a process in the host's own format. It distinguishes the process from a later
 * one with the same pid. Undefined for a process that has ended, including a zombie.
 */
export const startOf = (pid: number): string | undefined =>
  groupState(pid) === 'gone' ? undefined : processStatus(pid)?.start;

/** The parent, which may be an adoptive one. Linux only. */
export const parentOf = (pid: number): number | undefined => familyOf(pid)?.parent;

/** The parent and the group of a process; undefined for one that has ended. Linux only. */
export function familyOf(
  pid: number,
): { readonly parent: number; readonly group: number } | undefined {
  const status = fromProc(pid);
  return status && { parent: Number(status.parent), group: Number(status.group) };
}

function processStatus(pid: number): ProcessStatus | undefined {
  return process.platform === 'linux' ? fromProc(pid) : fromPs(pid);
}

interface ProcessStatus {
  readonly state: string;
  readonly start: string;
}

interface LinuxStatus extends ProcessStatus {
  readonly name: string;
  readonly parent: string;
  readonly group: string;
  readonly cpuTicks: number;
}

/**
 * proc(5): the command's name in parentheses is followed by the state (field 3), the parent (4),
 * the group (5), CPU times (14 to 17) and the start in ticks (22).
 */
function fromProc(pid: number): LinuxStatus | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const cpuTicks = fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0);
    return {
      name: stat.slice(stat.indexOf('(') + 1, stat.lastIndexOf(')')),
      state: fields[0]!,
      parent: fields[1]!,
      group: fields[2]!,
      start: fields[19]!,
      cpuTicks,
    };
  } catch {
    return undefined;
  }
}

function fromPs(pid: number): ProcessStatus | undefined {
  try {
    const line = execFileSync('ps', ['-o', 'state=,lstart=', '-p', String(pid)], {
      encoding: 'utf8',
    });
    const [state, ...start] = line.trim().split(/\s+/);
    return state === undefined || state === ''
      ? undefined
      : { state: state[0]!, start: start.join(' ') };
  } catch {
    return undefined;
  }
}
