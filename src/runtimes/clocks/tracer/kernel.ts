/** System calls of the tracer itself, through the addon `native.c`. */

/** An argument of a system call. A buffer is passed as its address. */
export type Word = number | bigint | Buffer;
type SystemCall = (number: number, ...args: readonly Word[]) => number;

let native: SystemCall;

export function loadNative(path: string): void {
  const module = { exports: {} };
  process.dlopen(module, path);
  native = module.exports as SystemCall;
}

/** Returns the negated `errno` after a failure. */
export const systemCall: SystemCall = (number, ...args) => native(number, ...args);

/** System call numbers on x86-64. */
export const calls = {
  mmap: 9,
  wait4: 61,
  gettimeofday: 96,
  ptrace: 101,
  prctl: 157,
  time: 201,
  futex: 202,
  timerSettime: 223,
  timerGettime: 224,
  clockGettime: 228,
  clockNanosleep: 230,
  mqTimedsend: 242,
  mqTimedreceive: 243,
  timerfdSettime: 286,
  timerfdGettime: 287,
  seccomp: 317,
  futexWaitv: 449,
  futexWait: 455,
} as const;

/** The ids of CLOCK_REALTIME and CLOCK_MONOTONIC. */
export const realtime = 0;
export const monotonic = 1;
/** CLOCK_REALTIME, its coarse and alarm variants, and CLOCK_TAI. */
export const wallClocks: readonly number[] = [realtime, 5, 8, 11];

/** One second in nanoseconds. */
export const second = 1_000_000_000n;
export const timespecBytes = 16;

/** Converts the `struct timespec` at byte offset `at` to nanoseconds. */
export const nsOf = (timespec: Buffer, at = 0): bigint =>
  timespec.readBigInt64LE(at) * second + timespec.readBigInt64LE(at + 8);

/** Encodes the values as consecutive 64-bit integers. */
export const words = (...values: readonly bigint[]): Buffer =>
  Buffer.from(BigInt64Array.from(values).buffer);

export const timespecOf = (ns: bigint): Buffer => words(ns / second, ns % second);

/** Reads one of the host's clocks. */
export function hostNs(clock: number): bigint {
  const timespec = Buffer.alloc(timespecBytes);
  systemCall(calls.clockGettime, clock, timespec);
  return nsOf(timespec);
}
