/** Refuses programs whose clock cannot be changed, in one sentence that names the program. */
import { readdirSync, readFileSync } from 'node:fs';
import { environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Patched } from './patch.ts';

/** A process of a node, and whether its clock could be changed. */
export interface Updated {
  readonly pid: number;
  readonly node: NodeId;
  readonly patched: Patched;
}

export function refuseUnchangeable(all: readonly Updated[]): void {
  for (const { pid, node, patched } of all) {
    const cannot = `the clock of ${node} cannot be changed:`;
    if (patched === 'denied')
      throw environmentError(
        `${cannot} this user may not write to the memory of ${nameOf(pid)}`,
        'run dsp as the user of the server, or as root',
      );
    if (patched === 'read-only') throw environmentError(`${cannot} ${readOnlyCode}`, readOnlyHint);
    if (patched === 'foreign')
      throw environmentError(`${cannot} ${nameOf(pid)} is not a 64-bit program`, otherFaults);
    if (waitsForDates(pid))
      throw environmentError(
        `${cannot} ${nameOf(pid)} has the kernel wake it at dates, which only the host's clock can tell`,
        otherFaults,
      );
  }
}

export const readOnlyCode = 'the kernel forbids writing to the code of a process through /proc';
export const readOnlyHint =
  'boot Linux with proc_mem.force_override=always, use --runtime sim for a Node.js service, or leave out the nemesis clock';

const otherFaults = 'leave the nemesis clock out for this system';

function nameOf(pid: number): string {
  return from(`/proc/${pid}/comm`).trim() || `process ${pid}`;
}

/**
 * Whether a thread waits until a date, as pthread_cond_timedwait does by default. With a wrong
 * clock it would wait for minutes longer, or not at all. On a host whose clock is wrong, the kernel
 * uses the same clock, and it does not.
 */
function waitsForDates(pid: number): boolean {
  let threads: readonly string[] = [];
  try {
    threads = readdirSync(`/proc/${pid}/task`);
  } catch {
    // It has ended.
  }
  return threads.some((thread) => isWaitForDate(from(`/proc/${pid}/task/${thread}/syscall`)));
}

const futex = 202;
const waitBitset = 9;
const clockRealtime = 256;
/** Says nothing about the wait. */
const privateFlag = 128;

/** `call` has the number of the system call and its arguments, see proc(5) and futex(2). */
export function isWaitForDate(call: string): boolean {
  const [number, , operation, , timeout] = call.split(' ').map(Number);
  return (
    number === futex &&
    (operation! & ~privateFlag) === (waitBitset | clockRealtime) &&
    timeout !== 0
  );
}

/** Empty for a process that has ended. */
function from(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}
