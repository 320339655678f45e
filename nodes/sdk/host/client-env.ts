/** How the controller connects to real nodes: over TCP, with the host's timers. */
import type { Address, NodeStatus } from '../../../src/core/seams/system.ts';
import type { MonotonicTimeMs } from '../../../src/core/time.ts';
import { askStatus } from '../../kit/ask-status.ts';
import type { ClientEnv } from '../../kit/node-connection.ts';
import { dialFramed } from './framed-socket.ts';

export function hostClientEnv(address: Address): ClientEnv {
  return {
    dial: (events) => dialFramed(address, events),
    monotonicNow: () => performance.now() as MonotonicTimeMs,
    after(delayMs, callback) {
      const timer = setTimeout(callback, delayMs);
      return () => clearTimeout(timer);
    },
  };
}

/** Asks the node at this address for its status; rejects if it does not respond in time. */
export const askStatusAt = (address: Address, timeoutMs: number): Promise<NodeStatus> =>
  askStatus(hostClientEnv(address), `${address.host}:${address.port}`, timeoutMs);
