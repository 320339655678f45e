/**
 * Implements two faults of connections (the runtime's `Connections` interface) on the simulated
 * network. Late messages are held back for a while and then delivered. Half-open connections arise
 * when a host vanishes without closing them, so that the other end still takes them to be open.
 */
import type { Connections } from '../../core/seams/connections.ts';
import type { SimulatedNetwork } from './network.ts';

export const simulatedConnections = (network: SimulatedNetwork): Connections => ({
  delay: async (pairs, delayMs) => network.late.start(pairs, delayMs),
  lateCount: async () => network.late.count,
  stopDelaying: async () => network.late.stop(network.time.nowMs),
  /** Makes the node's host vanish. Returns how many connections this leaves half open. */
  async vanish(node, mode) {
    network.gone.add(node);
    return [...network.connections].filter((each) => each.abandon(node, mode)).length;
  },
  /** Brings all vanished hosts back. Returns how many connections stay half open. */
  async reappear() {
    network.gone.clear();
    return [...network.connections].filter((each) => each.reappear()).length;
  },
  messageCount: async () => network.messages,
  /** Summarizes the traffic as seen by the taps, which parse the protocols of the connections. */
  activity: async () =>
    network.activity.view([...network.connections].flatMap((each) => each.liveTap ?? [])),
});
