/** Lost replies on a simulated network. */
import type { Link } from '../../core/model/ids.ts';
import type { Replies } from '../../core/seams/runtime.ts';
import { nsPerMs } from '../../core/time.ts';
import { ReplyDropper } from '../../network/wire/dropper.ts';
import type { SimulatedNetwork } from './network.ts';

/** From now on the network follows the requests and replies of new connections. */
export function simulatedReplies(network: SimulatedNetwork): Replies {
  const dropper = new ReplyDropper({
    nowNs: () => Math.round(network.time.nowMs * nsPerMs),
    fraction: ({ from, to }: Link) => network.link(from, to).replyFraction(network.time.nowMs),
  });
  network.dropper = dropper;
  return {
    lose: async (links, fault) => dropper.start(links, fault),
    lostCount: async () => dropper.count,
    heal: async () => dropper.stop(),
  };
}
