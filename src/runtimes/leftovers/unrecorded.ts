/**
 * Finds processes that a controller started but was killed before it could record. They are
 * recognised by their stderr, which is a log file of the run. Linux only.
 */
import { readlinkSync, realpathSync } from 'node:fs';
import { relative } from 'node:path';
import { pidsInProc } from '../supervisor/process-table.ts';

const log = /^(toxiproxy|nodes\/[^/]+\/stderr)\.log$/;

export function writersOfLogs(runFolder: string): readonly number[] {
  try {
    const folder = realpathSync(runFolder);
    return pidsInProc().filter((pid) => writesLog(pid, folder));
  } catch {
    return [];
  }
}

function writesLog(pid: number, folder: string): boolean {
  try {
    return log.test(relative(folder, readlinkSync(`/proc/${pid}/fd/2`)));
  } catch {
    return false; // It has ended, or is another user's.
  }
}
