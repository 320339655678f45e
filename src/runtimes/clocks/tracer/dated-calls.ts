/**
 * Lists the system calls that take or return an absolute wall-clock time (a "date"), and builds the
 * seccomp filter that stops a thread for the tracer at exactly these calls.
 */
import { calls, realtime, wallClocks } from './kernel.ts';
import { argumentRegisters, registerIndex, type Registers } from './thread.ts';

/** Holds if the masked lower 32 bits of an argument have the value. */
interface Condition {
  readonly argument: number;
  readonly value: number;
  readonly mask?: number;
}

export interface DatedCall {
  readonly number: number;
  /** The call waits until the date, arms a timer for it, or returns the current date. */
  readonly kind: 'wait' | 'timer' | 'reading';
  /** The call is intercepted only if all of these hold. */
  readonly when: readonly Condition[];
  /**
   * The index of the argument that points to the date. A call in which that pointer is null is not
   * intercepted, except for `time`, which also returns the date as its result.
   */
  readonly date: number;
  /** Defaults to CLOCK_REALTIME. A timer uses the clock that it was created with. */
  readonly clock?: number;
}

/** TIMER_ABSTIME and TFD_TIMER_ABSTIME. */
const isAbsolute: Condition = { argument: 1, mask: 1, value: 1 };
const futexPrivate = 128;
const futexRealtime = 256;
/**
 * WAIT_BITSET, WAIT_REQUEUE_PI and LOCK_PI2 with FUTEX_CLOCK_REALTIME, and LOCK_PI, which always
 * uses the wall clock.
 */
const futexOperations = [9 | futexRealtime, 11 | futexRealtime, 13 | futexRealtime, 6];

/** Describes a call that waits until the date to which the argument with index `date` points. */
const wait = (number: number, date: number, ...when: readonly Condition[]): DatedCall => ({
  number,
  kind: 'wait',
  when,
  date,
});

const datedCalls: readonly DatedCall[] = [
  ...futexOperations.map((value) =>
    wait(calls.futex, 3, { argument: 1, mask: ~futexPrivate, value }),
  ),
  wait(calls.futexWaitv, 3, { argument: 4, value: realtime }),
  wait(calls.futexWait, 4, { argument: 5, value: realtime }),
  wait(calls.mqTimedsend, 4),
  wait(calls.mqTimedreceive, 4),
  ...wallClocks.flatMap((clock): DatedCall[] => {
    const isClock: Condition = { argument: 0, value: clock };
    return [
      { ...wait(calls.clockNanosleep, 2, isClock, isAbsolute), clock },
      { number: calls.clockGettime, kind: 'reading', when: [isClock], date: 1, clock },
    ];
  }),
  { number: calls.gettimeofday, kind: 'reading', when: [], date: 0 },
  { number: calls.time, kind: 'reading', when: [], date: 0 },
  { number: calls.timerfdSettime, kind: 'timer', when: [isAbsolute], date: 2 },
  { number: calls.timerSettime, kind: 'timer', when: [isAbsolute], date: 2 },
];

export const argumentOf = (registers: Registers, n: number): bigint =>
  registers[argumentRegisters[n]!]!;

/** The call that a thread with these registers is making, if the filter stops it. */
export function datedCallOf(registers: Registers): DatedCall | undefined {
  const holds = ({ argument, value, mask = -1 }: Condition): boolean => {
    const half = BigInt.asIntN(32, argumentOf(registers, argument));
    return (Number(half) & mask) === value;
  };
  const callNumber = Number(registers[registerIndex.call]);
  return datedCalls.find(({ number, when }) => number === callNumber && when.every(holds));
}

/**
 * An instruction of classic BPF. A numeric jump skips that many instructions, and a jump to `next`
 * goes to the test for the next call.
 */
type Instruction = readonly [code: number, operand: number, ifEqual?: Jump, otherwise?: Jump];
type Jump = number | 'next';

// BPF opcodes: load 32 bits of `seccomp_data`, bitwise and, jump if equal, and return.
const load = 0x20;
const and = 0x54;
const compare = 0x15;
const finish = 0x06;
// SECCOMP_RET_ALLOW, SECCOMP_RET_TRACE and AUDIT_ARCH_X86_64.
const allow = 0x7fff_0000;
const trace = 0x7ff0_0000;
const x64 = 0xc000_003e;
/**
 * `vdso-clock.c`, the clock code that the tracer maps into the process, applies the skew itself. It
 * puts this marker in the upper half of the first argument of clock_gettime, so that the filter
 * lets its calls pass.
 */
const bypassMarker = 0x647370;
/** Offsets in `struct seccomp_data`. */
const numberAt = 0;
const architectureAt = 4;
const argumentAt = (n: number, isUpperHalf = false): number => 16 + 8 * n + (isUpperHalf ? 4 : 0);

/** Builds the instructions that stop the thread at this call, and otherwise fall through. */
function testFor({ number, when, date }: DatedCall): readonly Instruction[] {
  // `hasDate` tests both halves of the pointer, and goes to the next call if both are zero. glibc
  // makes these calls far more often without a deadline, so those must not stop.
  const hasDate: readonly Instruction[] = [
    [load, argumentAt(date)],
    [compare, 0, 0, 2],
    [load, argumentAt(date, true)],
    [compare, 0, 'next', 0],
  ];
  return [
    [load, numberAt],
    [compare, number, 0, 'next'],
    ...when.flatMap(({ argument, value, mask = -1 }): Instruction[] => [
      [load, argumentAt(argument)],
      [and, mask],
      [compare, value, 0, 'next'],
    ]),
    ...(number === calls.time ? [] : hasDate),
    [finish, trace],
  ];
}

/** Encodes each instruction in 8 bytes: a 16-bit opcode, two jumps and a 32-bit operand. */
function assemble(block: readonly Instruction[]): Buffer {
  const bytes = Buffer.alloc(block.length * 8);
  for (const [n, [code, operand, ifEqual = 0, otherwise = 0]] of block.entries()) {
    const distance = (jump: Jump): number => (jump === 'next' ? block.length - n - 1 : jump);
    bytes.set([code, 0, distance(ifEqual), distance(otherwise)], n * 8);
    bytes.writeUInt32LE(operand >>> 0, n * 8 + 4);
  }
  return bytes;
}

/** An array of `struct sock_filter`. */
export const seccompFilter: Buffer = Buffer.concat([
  // Calls of other architectures are allowed.
  assemble([
    [load, architectureAt],
    [compare, x64, 'next', 0],
    [finish, allow],
  ]),
  // The marked calls of `vdso-clock.c` are allowed. They come first, as by far the most frequent.
  assemble([
    [load, numberAt],
    [compare, calls.clockGettime, 0, 'next'],
    [load, argumentAt(0, true)],
    [compare, bypassMarker, 0, 'next'],
    [finish, allow],
  ]),
  ...datedCalls.map((call) => assemble(testFor(call))),
  assemble([[finish, allow]]),
]);
