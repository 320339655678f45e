/**
 * Implements late messages and half-open connections (the runtime's `Connections` interface) on the
 * simulated network.
 */
import type { Connections } from '../../core/seams/connections.ts';
import type { SimulatedNetwork } from './network.ts';

export const simulatedConnections = (network: SimulatedNetwork): Connections => ({
  delay: async (pairs, delayMs) => network.late.start(pairs, delayMs),
  lateCount: async () => network.late.count,
  stopDelaying: async () => network.late.stop(network.time.nowMs),
  async vanish(node, mode) {
    network.gone.add(node);
    return [...network.connections].filter((each) => each.abandon(node, mode)).length;
  },
  async reappear() {
    network.gone.clear();
    return [...network.connections].filter((each) => each.reappear()).length;
  },
  messageCount: async () => network.messages,
  activity: async () =>
    network.activity.view([...network.connections].flatMap((each) => each.liveTap ?? [])),
});
