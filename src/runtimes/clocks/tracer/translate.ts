/**
 * Translates the wall-clock times ("dates", in nanoseconds) in a system call that the clock tracer
 * has intercepted. A deadline is converted from the node's skewed clock to the host's before the
 * kernel sees it, and a clock reading is converted the other way. `call.date` is the index of the
 * argument that points to the date.
 */
import type { Skew } from '../settings.ts';
import { argumentOf, type DatedCall, datedCallOf } from './dated-calls.ts';
import {
  calls,
  hostNs,
  monotonic,
  nsOf,
  realtime,
  second,
  timespecBytes,
  timespecOf,
  wallClocks,
  words,
} from './kernel.ts';
import type { Patch } from './patch.ts';
import { hostDateOf, type Moment, nodeDate } from './skew.ts';
import { argumentRegisters, registerIndex, type Registers, type Thread } from './thread.ts';
import { clockOfTimer, type Timer, type AbsoluteTimers } from './timers.ts';

/** The process that makes the call. */
export interface Caller {
  /** Gives access to the process's memory, and to slots in it for converted dates. */
  readonly patch: Patch;
  readonly timers: AbsoluteTimers;
  readonly skew: () => Skew;
  /** Called when the skew changed while a timer was being armed. */
  readonly onStaleTimer: () => void;
}

export const momentOf = (clock: number): Moment => ({
  date: hostNs(clock),
  monotonic: hostNs(monotonic),
});

/** Translates the call at which the seccomp filter has stopped the thread. */
export function translate(thread: Thread, caller: Caller): void {
  const { registers } = thread;
  const call = datedCallOf(registers);
  if (call !== undefined) translations[call.kind](thread, registers, call, caller);
}

type Translation = (thread: Thread, registers: Registers, call: DatedCall, caller: Caller) => void;

/** Handles a call that blocks until a deadline. */
const wait: Translation = (thread, registers, call, { patch, skew }) => {
  const date = dateIn(patch.memory.read(Number(argumentOf(registers, call.date)), timespecBytes));
  if (date === undefined) return;
  const hostDate = hostDateOf(date, skew(), momentOf(call.clock ?? realtime));
  substitute(thread, registers, call, patch, timespecOf(hostDate), restartFromTheBeginning);
};

/**
 * Handles a call that arms a timer, and records the timer so that it can be re-armed when the skew
 * changes.
 */
const timer: Translation = (thread, registers, call, { patch, timers, skew, onStaleTimer }) => {
  const [id, flags] = [0, 1].map((n) => Number(BigInt.asIntN(32, argumentOf(registers, n))));
  const clock = clockOfTimer(thread.id, call.number, id!);
  if (clock === undefined || !wallClocks.includes(clock)) return;
  // A `struct itimerspec`: the interval, followed by the first expiry.
  const setting = patch.memory.read(Number(argumentOf(registers, call.date)), 2 * timespecBytes);
  const interval = setting.subarray(0, timespecBytes);
  const date = dateIn(setting, timespecBytes);
  // A date of zero disarms the timer.
  if (date === undefined || date === 0n) return;
  const skewAtEntry = skew();
  const hostDate = firstExpiry(date, nsOf(interval), skewAtEntry, momentOf(clock));
  const armed: Timer = {
    call: call.number,
    id: id!,
    flags: flags!,
    clock,
    interval,
    date,
    hostDate,
  };
  const bytes = Buffer.concat([interval, timespecOf(hostDate)]);
  substitute(thread, registers, call, patch, bytes, (after) => {
    if (after[registerIndex.result] !== 0n) return;
    timers.add(armed);
    if (skew() !== skewAtEntry) onStaleTimer();
  });
};

/**
 * Returns the host date of a timer's first expiry. A periodic timer that is overdue keeps its
 * phase, and counts the missed periods.
 */
export function firstExpiry(date: bigint, interval: bigint, skew: Skew, now: Moment): bigint {
  const overdue = nodeDate(skew, now) - date;
  if (interval <= 0n || overdue <= 0n) return hostDateOf(date, skew, now);
  // The expiry lies equally far in the host's past. It is at least 1, because 0 disarms a timer.
  return overdue < now.date ? now.date - overdue : 1n;
}

/** Handles programs that read the clock with a system call and bypass the vDSO. */
const reading: Translation = (thread, registers, call, { patch, skew }) => {
  const address = Number(argumentOf(registers, call.date));
  thread.atExit = (after) => {
    if (after[registerIndex.result]! < 0n) return;
    const date = nodeDate(skew(), momentOf(call.clock ?? realtime));
    const seconds = date / second;
    const ns = date % second;
    if (call.number === calls.time) after[registerIndex.result] = seconds;
    const fraction = call.number === calls.gettimeofday ? ns / 1000n : ns;
    const bytes = call.number === calls.time ? words(seconds) : words(seconds, fraction);
    patch.memory.write(address, bytes);
  };
};

const translations: Readonly<Record<DatedCall['kind'], Translation>> = { wait, timer, reading };

/** The kernel treats later dates as "never". */
const secondsMax = 2n ** 33n;

/**
 * Parses the `timespec` at offset `at`. Undefined if the kernel will refuse the date, or never
 * reach it.
 */
function dateIn(bytes: Buffer, at = 0): bigint | undefined {
  if (bytes.length < at + timespecBytes) return undefined;
  const seconds = bytes.readBigUInt64LE(at);
  const ns = bytes.readBigUInt64LE(at + 8);
  return seconds < secondsMax && ns < second ? nsOf(bytes, at) : undefined;
}

/**
 * Points the call's date argument at a copy with `bytes`. The caller's buffer is left unchanged,
 * because programs reuse it to wait again.
 */
function substitute(
  thread: Thread,
  registers: Registers,
  call: DatedCall,
  patch: Patch,
  bytes: Buffer,
  atExit: (registers: Registers) => void,
): void {
  const index = argumentRegisters[call.date]!;
  const original = registers[index]!;
  const slot = patch.takeSlot();
  patch.memory.write(slot, bytes);
  registers[index] = BigInt(slot);
  thread.registers = registers;
  thread.atExit = (after) => {
    patch.freeSlot(slot);
    after[index] = original;
    atExit(after);
  };
}

/** ERESTART_RESTARTBLOCK and ERESTARTNOHAND. Both become EINTR if a signal handler runs. */
const continueWait = -516n;
const repeatCall = -514n;

/**
 * Makes an interrupted call restart with its original arguments. Otherwise a futex would resume
 * with its old deadline, without passing the filter again.
 */
export function restartFromTheBeginning(registers: Registers): void {
  if (registers[registerIndex.result] === continueWait)
    registers[registerIndex.result] = repeatCall;
}
