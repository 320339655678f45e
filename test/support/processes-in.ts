/** Finds what a run has left running, without relying on the names of processes. */
import { readdirSync, readlinkSync } from 'node:fs';

/** The ids of the processes whose working directory is in this folder. */
export const processesIn = (folder: string): string[] =>
  readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readlinkSync(`/proc/${pid}/cwd`).startsWith(folder);
    } catch {
      return false; // It has ended.
    }
  });
