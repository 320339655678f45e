/**
 * Heartbeat, the receiver's side: suspects the sender after too long a silence.
 *
 * The time without messages is measured with the monotonic clock. With the wall clock, a step
 * forward by one timeout would make every node suspect every other, and a step back would hide a
 * crash. A policy decides how long is too long: `fixedTimeout` for a small cluster on one network,
 * `phiAccrual` where latencies differ and change.
 */
import type { Random } from '../../../src/core/random.ts';
import type { Cancel } from '../../../src/core/time.ts';
import type { Env } from '../../sdk/env.ts';

export interface FailureDetector {
  /** A regular heartbeat arrived: the timeout starts again, and the policy may learn from it. */
  heartbeat(): void;
  /** Another message of the sender arrived: the timeout starts again. */
  receive(): void;
  /** Milliseconds since the last message, or since the start. */
  silenceMs(): number;
  stop(): void;
}

/** How much silence is too much. */
export interface SuspicionPolicy {
  /** Called for each new timeout. */
  timeoutMs(): number;
  heartbeat(): void;
  /**
   * The sender was suspected: the gap before its next heartbeat is not a usual gap and is ignored.
   */
  suspected(): void;
}

/** Calls `suspect` after each timeout of silence, repeatedly while the silence lasts. */
export function failureDetector(
  env: Pick<Env, 'after' | 'monotonicNow'>,
  policy: SuspicionPolicy,
  suspect: () => void,
): FailureDetector {
  let receivedAt = env.monotonicNow();
  /** Start of the current timeout: the last message or the last suspicion. */
  let waitFrom = receivedAt;
  let timeoutMs = policy.timeoutMs();
  let cancel: Cancel = env.after(timeoutMs, check);

  /** Sets the timer for the end of the current timeout. */
  function wait(): void {
    const leftMs = waitFrom + timeoutMs - env.monotonicNow();
    cancel = env.after(Math.max(1, leftMs), check);
  }
  /**
   * Runs when the timer fires. Messages only move `waitFrom` and leave the timer alone, so the
   * timeout may not be over yet.
   */
  function check(): void {
    const now = env.monotonicNow();
    const isDue = now >= waitFrom + timeoutMs;
    timeoutMs = policy.timeoutMs();
    if (!isDue) return wait();
    waitFrom = now;
    wait();
    policy.suspected();
    suspect();
  }
  const receive = (): void => {
    receivedAt = env.monotonicNow();
    waitFrom = receivedAt;
  };

  return {
    receive,
    heartbeat() {
      receive();
      policy.heartbeat();
    },
    silenceMs: () => env.monotonicNow() - receivedAt,
    stop: () => cancel(),
  };
}

export interface TimeoutBounds {
  readonly timeoutMsMin: number;
  readonly timeoutMsMax: number;
}

/**
 * A timeout of several heartbeats. Each timeout is drawn between two bounds, so that one of the
 * nodes watching the same leader starts an election first.
 */
export const fixedTimeout = (
  random: Random,
  { timeoutMsMin, timeoutMsMax }: TimeoutBounds,
): SuspicionPolicy => ({
  timeoutMs: () => random.integer(timeoutMsMin, timeoutMsMax),
  heartbeat: () => {},
  suspected: () => {},
});
