/**
 * Holds on real links. A request with hundreds of statements would collect many holds, and also
 * wait for those of the transactions whose locks it needs. So all connections share one ration: in
 * any period, the holds add up to at most a fifth of it, plus twice the longest hold.
 */
import { nsPerMs } from '../../core/time.ts';
import { holdMsMax } from '../wire/holds.ts';
import type { OpenExchange, Policy, RequestDecision } from '../wire/policy.ts';

/** The time that earns one millisecond of holding. */
const earningNs = 5 * nsPerMs;

export class RationedHolds implements Policy {
  #policy: Policy | undefined;
  #msMax = 0;
  #earnedAtNs = -Infinity;

  use(policy: Policy, msMax: number): void {
    this.#policy = policy;
    this.#msMax = Math.min(msMax, holdMsMax);
  }

  request(request: OpenExchange): RequestDecision | undefined {
    const nowNs = request.exchange.arrivedNs;
    const wanted = nowNs < this.#earnedAtNs ? undefined : this.#policy?.request?.(request);
    if (wanted === undefined) return undefined;
    const ms = Math.min(wanted.ms, this.#msMax);
    this.#earnedAtNs = Math.max(this.#earnedAtNs, nowNs - this.#msMax * earningNs) + ms * earningNs;
    return { kind: 'hold', ms };
  }
}
