/**
 * The supervisor of a run's processes on this host. It tracks their process groups, writes them to
 * the run's record, and has a reaper that kills them all when the controller ends, even by `kill
 * -9`.
 */
import { randomUUID } from 'node:crypto';
import type { ProgramSupervisor } from '../../core/host/user-program.ts';
import { removeRun } from '../leftovers/leftovers.ts';
import {
  type RecordedGroup,
  recordRun,
  type RunRecord,
  temporaryFolderOf,
  writeRunRecord,
} from '../leftovers/run-record.ts';
import { startReaper } from '../reaper.ts';
import { signalNode, startTimeOf } from './group.ts';
import { markPids, type PidMark } from './pid-mark.ts';
import { nodeTag, signalTagged, taggedProcesses, tagPrefix, tagVariable } from './tags.ts';

export interface Supervisor extends ProgramSupervisor, AsyncDisposable {
  /**
   * The run's folder for temporary files. It is not created here, but is removed at the end of the
   * run, by the reaper if necessary.
   */
  readonly temporaryFolder: string;
  /**
   * The tag (`tags.ts`) of a node or client, stable across restarts. Tagged processes end with the
   * run.
   */
  tagOf(what: string): string;
  /** The pids of the processes with that tag. */
  tagged(what: string): readonly number[];
  /** Signals the processes with that tag, and returns their pids. */
  signalTagged(what: string, signal: NodeJS.Signals): readonly number[];
}

/**
 * Starts a run's supervisor. Disposal kills every remaining group and daemon, and removes the disks
 * in `folder`, so a supervisor that ends before the nodes needs a subfolder.
 */
export function superviseRun(folder: string): Supervisor {
  const record = recordRun('process', randomUUID(), folder);
  const reaper = startReaper(import.meta.url, record);
  const groups = new Map<number, RecordedGroup>();
  const tags = new Map<string, string>();
  /** By name, a moment at which no process had the tag. */
  const untaggedAt = new Map<string, PidMark | undefined>();
  const current = () => ({ ...record, groups: [...groups.values()] });
  const tagOf = (name: string): string => {
    if (!tags.has(name)) tags.set(name, nodeTag(record.path, tags.size));
    return tags.get(name)!;
  };
  let isDisposed = false;
  return {
    temporaryFolder: temporaryFolderOf(record),
    started(pid, description) {
      reaper.stdin.write(`+${pid}\n`);
      groups.set(pid, { pid, start: startTimeOf(pid) ?? '', what: description });
      updateRecord(current());
    },
    ended(pid) {
      // The exit of a process that disposal has killed must not bring the record back.
      if (isDisposed) return;
      reaper.stdin.write(`-${pid}\n`);
      groups.delete(pid);
      updateRecord(current());
    },
    tagOf,
    tagging(name, isDurable) {
      if (!untaggedAt.has(name)) untaggedAt.set(name, markPids());
      const tag = tagOf(name);
      return { prefix: isDurable ? tagPrefix(tag) : [], variables: tagVariable(tag) };
    },
    tagged: (name) => taggedProcesses(tagOf(name), untaggedAt.get(name)),
    signalTagged(name, signal) {
      const pids = signalTagged(tagOf(name), signal, untaggedAt.get(name));
      if (signal === 'SIGKILL') untaggedAt.set(name, markPids());
      return pids;
    },
    async [Symbol.asyncDispose]() {
      isDisposed = true;
      for (const pid of groups.keys()) signalNode(pid, 'SIGKILL');
      await removeRun(current());
      reaper.stdin.end();
      await reaper;
    },
  };
}

/**
 * Writes the record, and ignores a missing folder. If the temporary folder has vanished, the run
 * ends for that reason, and must still clean up.
 */
function updateRecord(record: RunRecord): void {
  try {
    writeRunRecord(record);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
