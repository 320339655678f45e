/**
 * Makes a system call with a date behave as on a host whose clock is the node's: the kernel gets
 * the host's date for the same moment, and the process gets the node's.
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
import { argumentRegisters, register, type Registers, type Thread } from './thread.ts';
import { clockOfTimer, type Timer, type Timers } from './timers.ts';

/** The process that makes the call. */
export interface Caller {
  readonly patch: Patch;
  readonly timers: Timers;
  readonly skew: () => Skew;
  /** Called when a timer was set by a clock that has changed since. */
  readonly onStaleTimer: () => void;
}

export const momentOf = (clock: number): Moment => ({
  date: hostNs(clock),
  monotonic: hostNs(monotonic),
});

/** For a thread that the filter has stopped. */
export function translate(thread: Thread, caller: Caller): void {
  const { registers } = thread;
  const call = datedCallOf(registers);
  if (call !== undefined) translations[call.kind](thread, registers, call, caller);
}

type Translation = (thread: Thread, registers: Registers, call: DatedCall, caller: Caller) => void;

const wait: Translation = (thread, registers, call, { patch, skew }) => {
  const date = dateIn(patch.memory.read(Number(argumentOf(registers, call.date)), timespecBytes));
  if (date === undefined) return;
  const hostDate = hostDateOf(date, skew(), momentOf(call.clock ?? realtime));
  substitute(thread, registers, call, patch, timespecOf(hostDate), restartFromTheBeginning);
};

const timer: Translation = (thread, registers, call, { patch, timers, skew, onStaleTimer }) => {
  const [id, flags] = [0, 1].map((n) => Number(BigInt.asIntN(32, argumentOf(registers, n))));
  const clock = clockOfTimer(thread.id, call.number, id!);
  if (clock === undefined || !wallClocks.includes(clock)) return;
  const setting = patch.memory.read(Number(argumentOf(registers, call.date)), 2 * timespecBytes);
  const interval = setting.subarray(0, timespecBytes);
  const date = dateIn(setting, timespecBytes);
  // A date of zero disarms it.
  if (date === undefined || date === 0n) return;
  const skewThen = skew();
  const hostDate = firstExpiry(date, nsOf(interval), skewThen, momentOf(clock));
  const set: Timer = { call: call.number, id: id!, flags: flags!, clock, interval, date, hostDate };
  const bytes = Buffer.concat([interval, timespecOf(hostDate)]);
  substitute(thread, registers, call, patch, bytes, (after) => {
    if (after[register.result] !== 0n) return;
    timers.add(set);
    if (skew() !== skewThen) onStaleTimer();
  });
};

/** A periodic timer whose date has passed keeps its phase, and counts the periods since. */
export function firstExpiry(date: bigint, interval: bigint, skew: Skew, now: Moment): bigint {
  const overdue = nodeDate(skew, now) - date;
  if (interval <= 0n || overdue <= 0n) return hostDateOf(date, skew, now);
  return overdue < now.date ? now.date - overdue : 1n;
}

/** A program may ask the kernel for the time and leave the vDSO out. */
const reading: Translation = (thread, registers, call, { patch, skew }) => {
  const address = Number(argumentOf(registers, call.date));
  thread.atExit = (after) => {
    if (after[register.result]! < 0n) return;
    const date = nodeDate(skew(), momentOf(call.clock ?? realtime));
    const seconds = date / second;
    const ns = date % second;
    if (call.number === calls.time) after[register.result] = seconds;
    const fraction = call.number === calls.gettimeofday ? ns / 1000n : ns;
    const bytes = call.number === calls.time ? words(seconds) : words(seconds, fraction);
    patch.memory.write(address, bytes);
  };
};

const translations: Readonly<Record<DatedCall['kind'], Translation>> = { wait, timer, reading };

/** The kernel takes later dates for "never". */
const secondsMax = 2n ** 33n;

/** Undefined if the kernel will refuse the date, or never reach it. */
function dateIn(bytes: Buffer, at = 0): bigint | undefined {
  if (bytes.length < at + timespecBytes) return undefined;
  const seconds = bytes.readBigUInt64LE(at);
  const ns = bytes.readBigUInt64LE(at + 8);
  return seconds < secondsMax && ns < second ? nsOf(bytes, at) : undefined;
}

/** The caller's own date stays as it is, because programs wait for the same one again. */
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

/** An interrupted futex would go on with its old date, and would not pass the filter again. */
export function restartFromTheBeginning(registers: Registers): void {
  if (registers[register.result] === continueWait) registers[register.result] = repeatCall;
}
