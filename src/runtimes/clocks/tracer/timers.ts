/**
 * Tracks the timers of one process, from timerfd_create(2) and timer_create(2), that are set to an
 * absolute wall-clock time. When the node's clock changes they are re-armed, as the kernel does
 * when the real clock is set.
 */
import { readFileSync } from 'node:fs';
import type { Inject } from './inject.ts';
import { calls, hostNs, nsOf, timespecBytes, timespecOf } from './kernel.ts';
import type { Patch } from './patch.ts';

export interface Timer {
  /** The system call that armed the timer. `id` and `flags` are its first two arguments. */
  readonly call: number;
  readonly id: number;
  readonly flags: number;
  readonly clock: number;
  readonly interval: Buffer;
  /** The first expiry, by the node's clock and by the host's. */
  readonly date: bigint;
  readonly hostDate: bigint;
}

/** Reads from /proc the id of the clock that a timer uses. Undefined if there is no such timer. */
export function clockOfTimer(thread: number, call: number, id: number): number | undefined {
  const [path, pattern] =
    call === calls.timerfdSettime
      ? [`fdinfo/${id}`, /^clockid: (\d+)$/m]
      : ['timers', new RegExp(`^ID: ${id}\\n(?:.*\\n)*?ClockID: (-?\\d+)$`, 'm')];
  try {
    const clock = pattern.exec(readFileSync(`/proc/${thread}/${path}`, 'latin1'))?.[1];
    return clock === undefined ? undefined : Number(clock);
  } catch (error) {
    const isClosed = call === calls.timerfdSettime && (error as { code: string }).code === 'ENOENT';
    if (isClosed) return undefined;
    throw error;
  }
}

export class AbsoluteTimers {
  readonly #timers = new Map<string, Timer>();

  add(timer: Timer): void {
    this.#timers.set(`${timer.call} ${timer.id}`, timer);
  }

  delete(call: number, id: number): void {
    this.#timers.delete(`${call} ${id}`);
  }

  /** Drops the expired timers and returns the others. */
  pending(): readonly Timer[] {
    for (const { call, id, clock, hostDate } of this.#timers.values())
      if (hostDate <= hostNs(clock)) this.delete(call, id);
    return [...this.#timers.values()];
  }

  /** Re-arms the pending timers at their new host dates. All threads must be stopped. */
  async move(inject: Inject, patch: Patch, hostDateOf: (timer: Timer) => bigint): Promise<void> {
    for (const timer of this.pending()) {
      const { call, id, flags, interval } = timer;
      this.delete(call, id);
      if (!(await isStillSet(inject, patch, timer))) continue;
      const hostDate = hostDateOf(timer);
      patch.memory.write(patch.scratch, Buffer.concat([interval, timespecOf(hostDate)]));
      if ((await inject(call, id, flags, patch.scratch)) === 0) this.add({ ...timer, hostDate });
    }
  }
}

/**
 * Asks the kernel whether the timer still has the recorded expiry. The seccomp filter does not see
 * a timer being closed, disarmed or set to a relative time.
 */
async function isStillSet(inject: Inject, patch: Patch, timer: Timer): Promise<boolean> {
  const get = timer.call === calls.timerfdSettime ? calls.timerfdGettime : calls.timerGettime;
  const before = hostNs(timer.clock);
  if ((await inject(get, timer.id, patch.scratch)) !== 0) return false;
  const bytes = patch.memory.read(patch.scratch + timespecBytes, timespecBytes);
  const remaining = bytes.length === timespecBytes ? nsOf(bytes) : 0n;
  // If the timer is unchanged, its expiry minus the remaining time is the moment of the query,
  // which lies between the two clock readings.
  const queriedAt = timer.hostDate - remaining;
  return remaining > 0n && before <= queriedAt && queriedAt <= hostNs(timer.clock);
}
