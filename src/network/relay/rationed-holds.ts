/**
 * Limits how long the relay holds statements to widen races under load. A request with hundreds of
 * statements would collect many holds, and also wait for those of the transactions whose locks it
 * needs. So all connections share one token bucket: in any period, the holds add up to at most a
 * fifth of it, plus twice the longest hold.
 */
import { nsPerMs } from '../../core/time.ts';
import { holdMsMax } from '../../wire/taps/holds.ts';
import type { OpenExchange, Policy, RequestDecision } from '../../wire/taps/policy.ts';

/** The bucket gains one millisecond of holding in this time. */
const refillNsPerMs = 5 * nsPerMs;

export class RationedHolds implements Policy {
  #policy: Policy | undefined;
  #msMax = 0;
  /** The bucket is empty until this time. */
  #nextHoldAtNs = -Infinity;

  /** `policy` chooses the statements to hold, and `msMax` limits each hold. */
  use(policy: Policy, msMax: number): void {
    this.#policy = policy;
    this.#msMax = Math.min(msMax, holdMsMax);
  }

  mayHoldAt(timeNs: number): boolean {
    if (this.#policy === undefined || timeNs < this.#nextHoldAtNs) return false;
    return this.#policy.mayHoldAt?.(timeNs) ?? true;
  }

  request(request: OpenExchange): RequestDecision | undefined {
    const nowNs = request.exchange.arrivedNs;
    const wanted = nowNs < this.#nextHoldAtNs ? undefined : this.#policy?.request?.(request);
    if (wanted === undefined) return undefined;
    const ms = Math.min(wanted.ms, this.#msMax);
    // The bucket is kept as a time. Idle time earns credit for at most one longest hold, and this
    // hold then moves the time forward by its cost.
    this.#nextHoldAtNs =
      Math.max(this.#nextHoldAtNs, nowNs - this.#msMax * refillNsPerMs) + ms * refillNsPerMs;
    return { kind: 'hold', ms };
  }
}
