/**
 * Decides whether a controller of an older dsp version is alive. Those hold no lock, and are named
 * `pid:start@host:namespace`.
 */
import { readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import { fromProc, probe } from '../supervisor/process-table.ts';
import { isOnLocalDisk, thisKernel } from './kernel.ts';

export const isOldNameFromHere = (controller: string): boolean =>
  controller.endsWith(`@${hostname()}:${thisKernel().pidNamespace}`);

export function oldControllerState(
  controller: string,
  foundAt: string,
): 'running' | 'ended' | 'unknown' {
  const match = /^([1-9]\d*):([^@]*)@/.exec(controller);
  if (!match || !isOldNameFromHere(controller) || !isOnLocalDisk(foundAt)) return 'unknown';
  const pid = Number(match[1]);
  const start = match[2]!;
  if (probe(pid) === 'ESRCH') return 'ended';
  // The pid exists, but a different start time shows that it was reused. Only start times in ticks
  // from /proc can be compared, because a date from `ps` is in its writer's time zone.
  const status = /^\d+$/.test(start) && hasOurClock(pid) ? fromProc(pid) : undefined;
  return status !== undefined && status.start !== start ? 'ended' : 'running';
}

/**
 * Whether the process is in our time namespace. Another one shifts the start times that its members
 * read.
 */
const hasOurClock = (pid: number): boolean => timeNamespaceOf(pid) === timeNamespaceOf('self');

function timeNamespaceOf(pid: number | 'self'): string | undefined {
  try {
    return readlinkSync(`/proc/${pid}/ns/time`);
  } catch {
    return undefined;
  }
}
