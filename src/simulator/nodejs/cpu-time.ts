/**
 * Charges simulated programs virtual time for busy loops. Computing takes no virtual time, so a
 * program that polls the clock, or yields in a loop until something happens, would wait forever.
 * Clock reads and event loop turns therefore cost time once they are repeated more often than in
 * ordinary code.
 */
import type { NodeJsHost } from './host.ts';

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

/** While the program is busy its clocks are ahead of the simulation, which then catches up. */
export function withCpuTime(host: NodeJsHost): NodeJsHost {
  let busyUntilMs = 0;
  let readAtMs = -1;
  let reads = 0;
  let turnAtMs = -1;
  let turns = 0;
  const occupy = (durationMs: number): void => {
    busyUntilMs = Math.max(host.monotonicNow(), busyUntilMs) + durationMs;
    host.occupy?.(durationMs);
  };
  const aheadAt = (nowMs: number): number => Math.max(0, busyUntilMs - nowMs);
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
