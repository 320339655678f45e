/**
 * Implements two faults on the simulated network: losing the reply to a request, and injecting an
 * error response. Each is a policy that the network consults for the requests that it parses.
 * `fraction` gives a policy its seeded random number for the link and the current time.
 */
import type { Link } from '../../core/model/ids.ts';
import type { Errors } from '../../core/seams/errors.ts';
import type { Replies } from '../../core/seams/runtime.ts';
import { nsPerMs } from '../../core/time.ts';
import { ReplyDropper } from '../../wire/taps/dropper.ts';
import { errorPolicy } from '../../wire/taps/error-policy.ts';
import type { SimulatedNetwork } from './network.ts';

/**
 * Installs the policy that loses replies, and returns its controls. It applies to connections that
 * are opened after this call.
 */
export function simulatedReplies(network: SimulatedNetwork): Replies {
  const dropper = new ReplyDropper({
    nowNs: () => Math.round(network.time.nowMs * nsPerMs),
    fraction: ({ from, to }: Link) => network.link(from, to).replyFraction(network.time.nowMs),
  });
  network.dropper = dropper;
  network.policies.push(dropper);
  return {
    lose: async (links, fault) => dropper.start(links, fault),
    lostCount: async () => dropper.count,
    heal: async () => dropper.stop(),
  };
}

/** Installs the policy that injects errors, and returns its controls. */
export function simulatedErrors(network: SimulatedNetwork): Errors {
  const { policy, errors } = errorPolicy({
    fraction: ({ from, to }) => network.link(from, to).replyFraction(network.time.nowMs),
    lastConnection: () => network.lastConnection,
  });
  network.policies.push(policy);
  return errors;
}
