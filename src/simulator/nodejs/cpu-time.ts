/**
 * Charges simulated programs virtual time for busy loops. Computing takes no virtual time, so a
 * program that polls the clock, or yields in a loop until something happens, would wait forever.
 * Clock reads and event loop turns therefore cost time once they are repeated more often than in
 * ordinary code.
 */
import type { NodeJsHost } from './host.ts';

/** How many clock reads at one virtual moment cost nothing. Each further one costs `readMs`. */
const freeReadsMax = 1000;
const readMs = 0.001;

/**
 * The cost of an event loop turn after `turns` consecutive ones. It grows, so that an endless loop
 * needs few events.
 */
function turnMs(turns: number): number {
  if (turns < 1000) return 0;
  if (turns < 10_000) return 0.01;
  return turns < 20_000 ? 0.1 : 1;
}

/** A shorter busy time is a rounding error. */
const busyMsMin = 0.0001;

/**
 * Wraps a host so that it charges for busy loops. Virtual time cannot advance during synchronous
 * code, so the charged time is added to the program's clocks and timers instead, until the
 * simulation has caught up.
 */
export function withCpuTime(host: NodeJsHost): NodeJsHost {
  let busyUntilMs = 0;
  // The virtual time of the latest clock read, and how many reads preceded it at that time.
  let readAtMs = -1;
  let reads = 0;
  // The virtual time of the latest event loop turn, and how many consecutive turns preceded it.
  let turnAtMs = -1;
  let turns = 0;
  const occupy = (durationMs: number): void => {
    busyUntilMs = Math.max(host.monotonicNow(), busyUntilMs) + durationMs;
    host.occupy?.(durationMs);
  };
  /** How far the program's clocks are ahead of the simulation. */
  const aheadAt = (nowMs: number): number => Math.max(0, busyUntilMs - nowMs);
  /** Counts a clock read, and returns what to add to the value that was read. */
  const chargeClockRead = (nowMs: number): number => {
    reads = nowMs === readAtMs ? reads + 1 : 0;
    readAtMs = nowMs;
    if (reads > freeReadsMax) occupy(readMs);
    return aheadAt(nowMs);
  };
  return {
    ...host,
    occupy,
    isBusy: () => aheadAt(host.monotonicNow()) > busyMsMin,
    wallNow: () => host.wallNow() + chargeClockRead(host.monotonicNow()),
    monotonicNow() {
      const nowMs = host.monotonicNow();
      return nowMs + chargeClockRead(nowMs);
    },
    after(delayMs, callback, owner) {
      const nowMs = host.monotonicNow();
      if (delayMs > 0) return host.after(aheadAt(nowMs) + delayMs, callback, owner);
      // A delay of 0 yields one turn. It is consecutive if no time has passed since the last one.
      const turn = nowMs === turnAtMs ? turns + 1 : 0;
      const runTurn = (): void => {
        turnAtMs = host.monotonicNow();
        turns = turn;
        callback();
      };
      return host.after(aheadAt(nowMs) + turnMs(turn), runTurn, owner);
    },
  };
}
