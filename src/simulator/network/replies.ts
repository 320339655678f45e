/** Lost replies and injected errors on a simulated network. */
import type { Link } from '../../core/model/ids.ts';
import type { Errors } from '../../core/seams/errors.ts';
import type { Replies } from '../../core/seams/runtime.ts';
import { nsPerMs } from '../../core/time.ts';
import { ReplyDropper } from '../../network/wire/dropper.ts';
import { errorPolicy } from '../../network/wire/error-policy.ts';
import type { SimulatedNetwork } from './network.ts';

/** After this call, the network tracks the requests and replies of new connections. */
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

export function simulatedErrors(network: SimulatedNetwork): Errors {
  const { policy, errors } = errorPolicy({
    fraction: ({ from, to }) => network.link(from, to).replyFraction(network.time.nowMs),
    lastConnection: () => network.lastConnection,
  });
  network.policies.push(policy);
  return errors;
}
