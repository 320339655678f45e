/**
 * Replaces the clock functions of a running process: writes `vdso-clock.c` over those of its vDSO.
 *
 * The kernel gives the process a copy of the changed pages, so no other process is affected.
 * Processes that it forks inherit the copy; a program that it executes gets the original again.
 */
import { closeSync, openSync, readdirSync, readFileSync, readSync, writeSync } from 'node:fs';
import { environmentError } from '../../core/errors.ts';
import { groupState } from '../supervisor/group.ts';
import { changesOffset, settingsBytes, stateBytes, stateOffset } from './settings.ts';
import { vdsoClockCode } from './vdso-clock-code.ts';
import { readVdso, vdsoAddress } from './vdso.ts';

const { bytes: code, settings: settingsAt } = vdsoClockCode;

/** Where the code goes, and jumps to it from the other functions. */
interface Places {
  readonly clockGettime: number;
  readonly jumps: readonly { readonly offset: number; readonly bytes: Buffer }[];
}

let known: Places | undefined;

/** Throws an environment error if the kernel's vDSO cannot be replaced. */
export function places(): Places {
  if (known !== undefined) return known;
  if (process.platform !== 'linux' || process.arch !== 'x64')
    throw environmentError('the clocks of servers can be changed on x86-64 Linux only');
  const functions = readVdso()?.functions;
  const [clockGettime, gettimeofday, time] = ['clock_gettime', 'gettimeofday', 'time'].map((name) =>
    functions?.get(`__vdso_${name}`),
  );
  if (clockGettime === undefined || gettimeofday === undefined || time === undefined)
    throw environmentError('this kernel has no vDSO with clock functions');
  if (clockGettime.size < code.length)
    throw environmentError("this kernel's clock_gettime is too short to be replaced");
  const jump = (from: number, to: number) => ({
    offset: from,
    bytes: jumpBy(clockGettime.offset + to - from),
  });
  known = {
    clockGettime: clockGettime.offset,
    jumps: [
      jump(gettimeofday.offset, vdsoClockCode.gettimeofday),
      jump(time.offset, vdsoClockCode.time),
    ],
  };
  return known;
}

/** `jmp rel32`, relative to the next instruction. */
function jumpBy(distance: number): Buffer {
  const bytes = Buffer.from([0xe9, 0, 0, 0, 0]);
  bytes.writeInt32LE(distance - bytes.length, 1);
  return bytes;
}

/**
 * `busy`: it could not be stopped, or was reading a clock. `gone`: it has ended or is just becoming
 * another program. `denied`: this user may not change its memory. `read-only`: the kernel lets no
 * user write to code through /proc. `foreign`: it has no vDSO of 64 bits.
 */
export type Patched = 'done' | 'busy' | 'gone' | 'denied' | 'read-only' | 'foreign';

/**
 * Gives the process these settings, and the functions that read them if it does not have them.
 * `done` means that they were read back.
 */
export function patchClocks(pid: number, settings: Buffer): Patched {
  const patch = (memory: number, vdso: number): Patched => {
    const present = settingsIn(memory, vdso);
    if (present?.equals(settings) === true) return 'done';
    if (present !== undefined) change(memory, vdso, settings);
    else if (!install(pid, memory, vdso, settings)) return 'busy';
    return settingsIn(memory, vdso)?.equals(settings) === true ? 'done' : 'busy';
  };
  const patched = inMemory(pid, patch);
  // A process that is exiting or executing another program also gives EIO, but not twice.
  return patched === 'read-only' ? inMemory(pid, patch) : patched;
}

/** The settings of its clocks; undefined if it has the kernel's own functions or has ended. */
export function readSettings(pid: number): Buffer | undefined {
  let found: Buffer | undefined;
  inMemory(pid, (memory, vdso) => {
    found = settingsIn(memory, vdso);
    return 'done';
  });
  return found;
}

/** By the code of the error; after another one, it is tried again. */
const outcomes: Readonly<Record<string, Patched>> = {
  ENOENT: 'gone',
  ESRCH: 'gone',
  EIO: 'read-only',
  EACCES: 'denied',
  EPERM: 'denied',
};

function inMemory(pid: number, use: (memory: number, vdso: number) => Patched): Patched {
  let memory: number | undefined;
  try {
    memory = openSync(`/proc/${pid}/mem`, 'r+');
    const vdso = vdsoAddress(pid);
    if (vdso === undefined) return 'gone';
    return vdso === 0 ? 'foreign' : use(memory, vdso);
  } catch (error) {
    const { code: reason } = error as NodeJS.ErrnoException;
    if (reason === undefined) throw error;
    return outcomes[reason] ?? 'busy';
  } finally {
    if (memory !== undefined) closeSync(memory);
  }
}

function settingsIn(memory: number, vdso: number): Buffer | undefined {
  const present = Buffer.alloc(settingsAt + settingsBytes);
  readSync(memory, present, 0, present.length, vdso + places().clockGettime);
  return present.subarray(0, settingsAt).equals(code.subarray(0, settingsAt))
    ? present.subarray(settingsAt)
    : undefined;
}

/** The new state comes first, then the number of changes, which puts it into use. */
function change(memory: number, vdso: number, settings: Buffer): void {
  const changes = settings.readUInt8(changesOffset);
  const write = (begin: number, length: number): void =>
    void writeSync(
      memory,
      settings,
      begin,
      length,
      vdso + places().clockGettime + settingsAt + begin,
    );
  write(stateOffset(changes), stateBytes);
  write(changesOffset, 1);
  write(stateOffset(changes + 1), stateBytes);
}

/**
 * The process is stopped meanwhile, unless a nemesis has done so: code must not change while it
 * runs. All of this is one turn of the event loop, so no nemesis can interfere. Returns false if
 * the process was busy.
 */
function install(pid: number, memory: number, vdso: number, settings: Buffer): boolean {
  const isPaused = groupState(pid) === 'stopped';
  if (!isPaused) process.kill(pid, 'SIGSTOP');
  try {
    if (!isStoppedOutside(pid, vdso)) return false;
    const { clockGettime, jumps } = places();
    const written = Buffer.from(code);
    settings.copy(written, settingsAt);
    writeSync(memory, written, 0, written.length, vdso + clockGettime);
    for (const { offset, bytes } of jumps) writeSync(memory, bytes, 0, bytes.length, vdso + offset);
    return true;
  } finally {
    if (!isPaused) process.kill(pid, 'SIGCONT');
  }
}

const looksMax = 2000;
const vdsoBytes = 2 * 4096;

/** Whether all threads stop in time, and none of them inside the vDSO. */
function isStoppedOutside(pid: number, vdso: number): boolean {
  const threads = readdirSync(`/proc/${pid}/task`);
  for (let look = 0; look < looksMax; look++) {
    const calls = threads.map((thread) =>
      readFileSync(`/proc/${pid}/task/${thread}/syscall`, 'latin1').trim(),
    );
    if (calls.includes('running')) continue;
    return calls.every((call) => {
      const counter = Number(call.split(' ').at(-1));
      return counter < vdso || counter >= vdso + vdsoBytes;
    });
  }
  return false;
}
