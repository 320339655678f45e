/**
 * Measures how late dsp's timers are. On an overloaded host they are late by up to seconds, and so
 * is everything that the system does. Each period in which that adds up gets a mark in the history.
 */
import { type Cancel, type Clock, nsPerMs, nsPerSecond } from '../../core/time.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';

/** The `f` of the mark, whose value is a `Lateness`. */
export const hostLate = 'host-late';

/** The lateness of all timers in a period; times are measured from the run's origin. */
export interface Lateness {
  readonly fromNs: number;
  readonly toNs: number;
  readonly lateMs: number;
  /** The maximum of a single timer. */
  readonly lateMsMax: number;
  /** The part of `lateMs` that code in dsp's own thread has caused, if there is any. */
  readonly blockedMs?: number;
}

export interface HostWatch extends Disposable {
  /** Records past and future lateness in the history. */
  attach(interpreter: Pick<Interpreter, 'note'>): void;
  /** Records the lateness of the period in progress. */
  flush(): void;
}

const intervalMs = 100;
/** Smaller delays are normal and do not show an overloaded host. */
const lateMsMin = 50;
/** A period with less in total gets no mark. */
const lateMsOfPeriodMin = 250;
const periodSecondsFirst = 5;
/** After this many marks, periods are twice as long. */
const marksBeforeDoubling = 200;

/** Measures until it is disposed of. Not for virtual time. `occupiedMs` is of `thread-time.ts`. */
export function watchHost(clock: Clock, originNs: number, occupiedMs = (): number => 0): HostWatch {
  const buffered: Lateness[] = [];
  let interpreter: Pick<Interpreter, 'note'> | undefined;
  let marks = 0;
  let periodNs = periodSecondsFirst * nsPerSecond;
  let cancel: Cancel = () => {};
  const nowNs = () => clock.now() - originNs;
  const beginPeriod = () => ({ fromNs: nowNs(), lateMs: 0, lateMsMax: 0, blockedMs: 0 });
  let period = beginPeriod();

  const note = (lateness: Lateness) => {
    if (interpreter === undefined) buffered.push(lateness);
    else interpreter.note(hostLate, lateness);
  };
  const flush = () => {
    const { lateMs, lateMsMax, fromNs } = period;
    if (lateMs >= lateMsOfPeriodMin) {
      const rounded = { lateMs: Math.round(lateMs), lateMsMax: Math.round(lateMsMax) };
      const blockedMs = Math.round(period.blockedMs);
      note({ fromNs, toNs: nowNs(), ...rounded, ...(blockedMs > 0 && { blockedMs }) });
      marks += 1;
      if (marks % marksBeforeDoubling === 0) periodNs *= 2;
    }
    period = beginPeriod();
  };
  const wait = () => {
    const dueNs = nowNs() + intervalMs * nsPerMs;
    const occupiedBeforeMs = occupiedMs();
    cancel = clock.after(intervalMs * nsPerMs, () => {
      const lateMs = (nowNs() - dueNs) / nsPerMs;
      if (lateMs >= lateMsMin) {
        period.lateMs += lateMs;
        period.blockedMs += Math.min(lateMs, Math.max(0, occupiedMs() - occupiedBeforeMs));
        period.lateMsMax = Math.max(period.lateMsMax, lateMs);
      }
      if (nowNs() - period.fromNs >= periodNs) flush();
      wait();
    });
  };
  wait();
  return {
    attach(opened) {
      interpreter = opened;
      for (const lateness of buffered.splice(0)) note(lateness);
    },
    flush,
    [Symbol.dispose]: () => cancel(),
  };
}
