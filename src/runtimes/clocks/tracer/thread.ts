/** Wraps the ptrace(2) requests for one traced thread, and decodes the stops that it reports. */
import { constants } from 'node:os';
import { calls, systemCall, type Word } from './kernel.ts';

const requests = {
  peekText: 1,
  pokeText: 4,
  continue: 7,
  getRegisters: 12,
  setRegisters: 13,
  detach: 17,
  systemCall: 24,
  getEventMessage: 0x4201,
  seize: 0x4206,
  interrupt: 0x4207,
  listen: 0x4208,
  getSignalMask: 0x420a,
  setSignalMask: 0x420b,
} as const;

/** TRACESYSGOOD, TRACEFORK, TRACEVFORK, TRACECLONE, TRACEEXEC, TRACESECCOMP and EXITKILL. */
const options = 0x1 | 0x2 | 0x4 | 0x8 | 0x10 | 0x80 | 0x10_0000;

export interface Stop {
  readonly thread: number;
  /**
   * `child`: the thread has forked or cloned. `filter`: the seccomp filter has matched a call.
   * `trap`: the thread was interrupted or is new, or a signal stopped or continued its process.
   */
  readonly kind: 'ended' | 'child' | 'exec' | 'filter' | 'system-call' | 'signal' | 'trap';
  readonly signal: number;
}

/** By PTRACE_EVENT_ number: FORK, VFORK, CLONE, EXEC, SECCOMP and STOP. */
const events: Readonly<Record<number, Stop['kind']>> = {
  1: 'child',
  2: 'child',
  3: 'child',
  4: 'exec',
  7: 'filter',
  128: 'trap',
};

const { SIGTRAP } = constants.signals;
/** WNOHANG and __WALL. */
const waitFlags = 0x1 | 0x4000_0000;

/** Returns the next stop of any traced thread without blocking, or undefined if there is none. */
export function nextStop(): Stop | undefined {
  const bytes = Buffer.alloc(4);
  const thread = systemCall(calls.wait4, -1, bytes, waitFlags);
  if (thread <= 0) return undefined;
  // The lowest byte of the wait status is 0x7f for a stop. TRACESYSGOOD adds 0x80 to the signal of
  // a system call stop.
  const [low, signal, event] = bytes as unknown as readonly [number, number, number];
  if (low !== 0x7f) return { thread, kind: 'ended', signal: 0 };
  const kind = events[event] ?? (signal === (SIGTRAP | 0x80) ? 'system-call' : 'signal');
  return { thread, kind, signal };
}

/** Indexes into `user_regs_struct`, which has 27 registers: rax, orig_rax and rip. */
export const registerIndex = { result: 10, call: 15, instruction: 16 } as const;
/** The indexes of a system call's six arguments: rdi, rsi, rdx, r10, r8 and r9. */
export const argumentRegisters: readonly number[] = [14, 13, 12, 7, 9, 8];
export type Registers = BigInt64Array;

/** The thread was killed while it was stopped. Its exit is still reported. */
export class Killed extends Error {}

export class Thread {
  readonly id: number;
  /** The trap in which the thread is held until all threads of its process have stopped. */
  held: Stop | undefined;
  /** Called when the thread's current system call returns. It may change the registers. */
  atExit: ((registers: Registers) => void) | undefined;
  /** Receives the thread's next stop while system calls are being injected. */
  onStop: ((stop: Stop) => void) | undefined;

  constructor(id: number) {
    this.id = id;
  }

  /** Attaches, and returns whether that worked. Future threads and children are traced too. */
  seize(): boolean {
    return this.#try(requests.seize, 0, options) === 0;
  }

  /** Attaches to this thread alone, until `detach`. Returns whether that worked. */
  seizeAlone(): boolean {
    return this.#try(requests.seize) === 0;
  }

  /** Ends the tracing in this stop. A signal is delivered, and a paused process stays paused. */
  detach({ kind, signal }: Stop): void {
    this.#try(requests.detach, 0, kind === 'signal' ? signal : 0);
  }

  /** Requests a trap. If another stop comes first, it replaces the trap. */
  interrupt(): void {
    this.#try(requests.interrupt);
  }

  resume(signal = 0): void {
    this.#try(this.atExit === undefined ? requests.continue : requests.systemCall, 0, signal);
  }

  /**
   * Releases the thread from a trap. If the trap came from a stop signal, the process is paused,
   * and the thread stays stopped until SIGCONT.
   */
  leave(trap: Stop): void {
    if (trap.signal === SIGTRAP) this.resume();
    else this.#try(requests.listen);
  }

  /** Resumes the thread until it enters or leaves a system call. */
  step(signal = 0): void {
    this.#request(requests.systemCall, 0, signal);
  }

  get registers(): Registers {
    const registers = new BigInt64Array(27);
    this.#request(requests.getRegisters, 0, Buffer.from(registers.buffer));
    return registers;
  }

  set registers(registers: Registers) {
    this.#request(requests.setRegisters, 0, Buffer.from(registers.buffer));
  }

  get blockedSignals(): Buffer {
    return this.#word(requests.getSignalMask, 8);
  }

  set blockedSignals(mask: Buffer) {
    this.#request(requests.setSignalMask, 8, mask);
  }

  /** The new thread or process, in a stop of the kind `child`. */
  get child(): number {
    return this.#word(requests.getEventMessage, 0).readInt32LE();
  }

  /** Writes to read-only memory as a debugger does, which no setting of /proc forbids. */
  writeCode(address: number, bytes: Buffer): void {
    // ptrace writes aligned 8-byte words, so each word is read, overlaid and written back. `at` is
    // the word's offset in `bytes`, and is negative for an unaligned start.
    for (let at = -(address % 8); at < bytes.length; at += 8) {
      const word = this.#word(requests.peekText, address + at);
      bytes.copy(word, Math.max(0, -at), Math.max(0, at));
      this.#request(requests.pokeText, address + at, word.readBigInt64LE());
    }
  }

  #word(request: number, address: number): Buffer {
    const word = Buffer.alloc(8);
    this.#request(request, address, word);
    return word;
  }

  #request(request: number, address: number, data: Word): void {
    const result = this.#try(request, address, data);
    if (result === -constants.errno.ESRCH) throw new Killed();
    if (result < 0) throw new Error(`request ${request} of ptrace failed with errno ${-result}`);
  }

  #try(request: number, address = 0, data: Word = 0): number {
    return systemCall(calls.ptrace, request, this.id, address, data);
  }
}
