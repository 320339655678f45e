/**
 * Replaces the clock functions of a traced process with ones that apply a skew. Programs read the
 * clock through the vDSO, code that the kernel maps into every process. This module maps the
 * compiled `vdso-clock.c` into the process, and overwrites the start of each vDSO clock function
 * with a five-byte jump to it. On some kernels the functions are only that long.
 *
 * The changed page is copied on write, so no other process is affected. Forked children inherit the
 * copy, while an exec restores the original.
 */
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { changesOffset, settingsBytes, stateBytes, stateOffset } from '../settings.ts';
import { seccompFilter } from './dated-calls.ts';
import type { Inject } from './inject.ts';
import { calls, words } from './kernel.ts';
import type { Memory } from './memory.ts';
import type { Thread } from './thread.ts';
import { vdsoClockCode } from './vdso-clock-code.ts';
import type { Vdso } from './vdso.ts';

const { bytes: code, entries, settings: settingsAt } = vdsoClockCode;
const names = Object.keys(entries) as (keyof typeof entries)[];
const jumpBytes = 5;

// The `…At` constants are byte offsets in the mapping. After the code come writable pages: the
// settings (the encoded skew), the tracer's scratch space, and the slots.
const scratchAt = settingsAt + 256;
const slotsAt = 2 * settingsAt + 4096;
/**
 * A slot holds the deadline of one system call in progress, converted from the skewed clock to the
 * host's. Many can be reserved, because untouched pages cost nothing.
 */
const slotBytes = 32;
const slotsMax = 32_768;
const mappedBytes = slotsAt + slotsMax * slotBytes;

const entryOf = (vdso: Vdso, name: string): number | undefined =>
  vdso.functions.get(`__vdso_${name}`);

export const hasClockFunctions = (vdso: Vdso): boolean =>
  names.every((name) => entryOf(vdso, name) !== undefined);

/** Whether a thread at this instruction would continue in the middle of a jump. */
export const isInsideJump = (vdso: Vdso, instruction: number): boolean =>
  names.some((name) => {
    const distance = instruction - entryOf(vdso, name)!;
    return distance > 0 && distance < jumpBytes;
  });

/** `jmp rel32`, relative to the next instruction. */
function jumpBy(distance: number): Buffer {
  const bytes = Buffer.from([0xe9, 0, 0, 0, 0]);
  bytes.writeInt32LE(distance - jumpBytes, 1);
  return bytes;
}

/** The replaced clock functions of one process. */
export class Patch {
  readonly memory: Memory;
  readonly #vdso: Vdso;
  readonly #address: number;
  readonly #freeSlots: number[] = [];
  #slotsAllocated = 0;

  private constructor(memory: Memory, vdso: Vdso, address: number) {
    this.memory = memory;
    this.#vdso = vdso;
    this.#address = address;
  }

  /** Finds the patch that a forked process has inherited, if any. */
  static find(memory: Memory, vdso: Vdso): Patch | undefined {
    const from = entryOf(vdso, 'clock_gettime')!;
    const jump = memory.read(from, jumpBytes);
    if (jump.length < jumpBytes) return undefined;
    // Follow the jump, and subtract the function's offset to get the start of the mapping.
    const address = from + jumpBytes + jump.readInt32LE(1) - entries.clock_gettime;
    const patch = new Patch(memory, vdso, address);
    return patch.readSettings() === undefined ? undefined : patch;
  }

  /** All threads must be stopped, and none inside a jump. The clock starts without skew. */
  static async install(thread: Thread, inject: Inject, memory: Memory, vdso: Vdso): Promise<Patch> {
    const address = freeNear(thread, vdso.address);
    const map = async (at: number, length: number, protection: number): Promise<void> => {
      const result = await inject(calls.mmap, address + at, length, protection, mapFlags, -1);
      if (result !== address + at) throw new Error(`mmap failed with errno ${-result}`);
    };
    await map(0, settingsAt, readAndExecute);
    await map(settingsAt, mappedBytes - settingsAt, readAndWrite);
    thread.writeCode(address, code);
    for (const name of names) {
      const from = entryOf(vdso, name)!;
      thread.writeCode(from, jumpBy(address + entries[name] - from));
    }
    return new Patch(memory, vdso, address);
  }

  /** Returns undefined unless the jumps and the code are intact. */
  readSettings(): Buffer | undefined {
    if (!this.memory.read(this.#address, code.length).equals(code)) return undefined;
    for (const name of names) {
      const from = entryOf(this.#vdso, name)!;
      const jump = jumpBy(this.#address + entries[name] - from);
      if (!this.memory.read(from, jumpBytes).equals(jump)) return undefined;
    }
    const settings = this.memory.read(this.#address + settingsAt, settingsBytes);
    return settings.length === settingsBytes ? settings : undefined;
  }

  /**
   * Updates the skew while the process runs. The settings hold two copies of it, and a counter that
   * selects one. The inactive copy is written first, then the counter that activates it, and then
   * the other copy.
   */
  writeSettings(settings: Buffer): void {
    const changes = settings.readUInt8(changesOffset);
    const write = (at: number, length: number): void =>
      this.memory.write(this.#address + settingsAt + at, settings.subarray(at, at + length));
    write(stateOffset(changes), stateBytes);
    write(changesOffset, 1);
    write(stateOffset(changes + 1), stateBytes);
  }

  /** The address of scratch space for the arguments of injected calls. */
  get scratch(): number {
    return this.#address + scratchAt;
  }

  /** Reserves a slot and returns its address. */
  takeSlot(): number {
    const free = this.#freeSlots.pop();
    if (free !== undefined) return free;
    if (this.#slotsAllocated === slotsMax)
      throw new Error(`more than ${slotsMax} threads use absolute CLOCK_REALTIME timeouts`);
    return this.#address + slotsAt + this.#slotsAllocated++ * slotBytes;
  }

  freeSlot(address: number): void {
    this.#freeSlots.push(address);
  }

  /** Installs the filter of `dated-calls.ts` in all threads. Children and programs inherit it. */
  async installFilter(inject: Inject): Promise<void> {
    // A 16-byte `struct sock_fprog`: the number of 8-byte instructions, and their address, which is
    // directly behind it.
    const program = words(BigInt(seccompFilter.length / 8), BigInt(this.scratch + 16));
    this.memory.write(this.scratch, Buffer.concat([program, seccompFilter]));
    const install = () => inject(calls.seccomp, setModeFilter, filterFlags, this.scratch);
    let result = await install();
    if (result === -constants.errno.EACCES) {
      // Without CAP_SYS_ADMIN, a process must first give up set-user-ID programs.
      await inject(calls.prctl, setNoNewPrivileges, 1);
      result = await install();
    }
    if (result !== 0) throw new Error(`its seccomp filter was refused with the result ${result}`);
  }
}

const readAndWrite = 0x3;
const readAndExecute = 0x5;
/** MAP_PRIVATE, MAP_ANONYMOUS, MAP_NORESERVE and MAP_FIXED_NOREPLACE. */
const mapFlags = 0x2 | 0x20 | 0x4000 | 0x10_0000;
const setModeFilter = 1;
/** TSYNC, and SPEC_ALLOW, without which older kernels slow down a process that has a filter. */
const filterFlags = 0x1 | 0x4;
const setNoNewPrivileges = 38;

/** The largest allowed distance between the mapping and the vDSO. A jump reaches 2 GiB. */
const reach = 2 ** 31 - 2 * mappedBytes;
/** The room that a stack keeps to grow in; the vDSO may lie just above it. */
const stackRoom = 2 ** 30;
const addressMax = 2 ** 47 - 4096;

/** Returns the address of the unmapped region that is closest to the vDSO. */
function freeNear(thread: Thread, vdso: number): number {
  const candidates: number[] = [];
  let gapStart = 0;
  const addGapEndingAt = (end: number): void => {
    if (end - gapStart >= mappedBytes) candidates.push(gapStart, end - mappedBytes);
  };
  for (const line of readFileSync(`/proc/${thread.id}/maps`, 'latin1').trim().split('\n')) {
    const [begin, end] = line.split(/[- ]/, 2).map((hex) => parseInt(hex, 16)) as [number, number];
    if (begin > addressMax) break;
    addGapEndingAt(line.endsWith('[stack]') ? begin - stackRoom : begin);
    gapStart = end;
  }
  addGapEndingAt(addressMax);
  const distance = (address: number): number => Math.abs(address - vdso);
  const [closest] = candidates.toSorted((a, b) => distance(a) - distance(b));
  if (closest === undefined || distance(closest) > reach)
    throw new Error('it has no free memory near its vDSO');
  return closest;
}
