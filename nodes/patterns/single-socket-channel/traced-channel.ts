/**
 * Traces the open connections of a channel between two nodes, and the order in which its messages
 * arrive. This is done outside the channel, so that a planted bug in it cannot hide its mistakes.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';

/** The same Env, with a trace event for every connection to a peer that is opened or closed. */
export const tracedConnections = (env: Env): Env => ({
  ...env,
  network: {
    ...env.network,
    connect(peer, events) {
      let isOpen = false;
      const ended = (): void => {
        if (isOpen) env.trace('peer-disconnected', { peer });
        isOpen = false;
      };
      const connection = env.network.connect(peer, {
        opened() {
          isOpen = true;
          env.trace('peer-connected', { peer });
          events.opened();
        },
        frame: (frame) => events.frame(frame),
        closed(why) {
          ended();
          events.closed(why);
        },
      });
      return {
        send: (frame) => connection.send(frame),
        close() {
          ended();
          connection.close();
        },
      };
    },
  },
});

interface Numbered {
  readonly generation: number;
  readonly number: number;
}

/** Called for each message of the peers as it arrives. */
export interface TracedOrder {
  receive(peer: NodeId, message: Numbered): void;
  /** Called for a message that replaces numbered ones, such as a snapshot: a gap may follow. */
  interrupted(peer: NodeId): void;
}

/** Traces the first message of each generation, and every one that arrives out of sequence. */
export function tracedOrder(env: Pick<Env, 'trace'>): TracedOrder {
  const last = new Map<NodeId, Numbered>();
  return {
    receive(peer, { generation, number }) {
      const before = last.get(peer);
      const previous = before?.generation === generation ? before.number : 0;
      last.set(peer, { generation, number });
      if (previous === 0 || number !== previous + 1)
        env.trace('append-received', { peer, generation, append: number, previous });
    },
    interrupted: (peer) => void last.delete(peer),
  };
}
