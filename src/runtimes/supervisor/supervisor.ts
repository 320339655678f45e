/**
 * The supervisor of a run's processes on this host. It tracks their process groups, writes them to
 * the run's record, and has a reaper that kills them all when the controller ends, even by `kill
 * -9`.
 */
import { randomUUID } from 'node:crypto';
import { removeRun } from '../leftovers/leftovers.ts';
import {
  type RecordedGroup,
  recordRun,
  temporaryFolderOf,
  writeRecord,
} from '../leftovers/run-record.ts';
import { startReaper } from '../reaper.ts';
import { signalNode, startOf } from './group.ts';

export interface Supervisor extends AsyncDisposable {
  /**
   * For temporary files. Not created here; removed at the end of the run, by the reaper if
   * necessary.
   */
  readonly temporaryFolder: string;
  /** Reports that a process that leads its own group has been started. */
  started(pid: number, what: string): void;
  ended(pid: number): void;
}

/** Starts a run's supervisor. Disposal kills every remaining group. */
export function superviseRun(folder: string): Supervisor {
  const record = recordRun('process', randomUUID(), folder);
  const reaper = startReaper(import.meta.url, record);
  const groups = new Map<number, RecordedGroup>();
  const current = () => ({ ...record, groups: [...groups.values()] });
  return {
    temporaryFolder: temporaryFolderOf(record),
    started(pid, what) {
      reaper.stdin.write(`+${pid}\n`);
      groups.set(pid, { pid, start: startOf(pid) ?? '', what });
      writeRecord(current());
    },
    ended(pid) {
      reaper.stdin.write(`-${pid}\n`);
      groups.delete(pid);
      writeRecord(current());
    },
    async [Symbol.asyncDispose]() {
      for (const pid of groups.keys()) signalNode(pid, 'SIGKILL');
      await removeRun(current());
      reaper.stdin.end();
      await reaper;
    },
  };
}
