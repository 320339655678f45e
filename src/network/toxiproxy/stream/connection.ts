/**
 * One connection through a proxy: the client's socket, the upstream server's, and a flow in each
 * direction.
 *
 * When a flow ends, its receiver is closed in both directions, which also ends the other flow. How
 * the sockets are closed is decided when the connection begins: with a reset if there is a toxic
 * that resets, otherwise normally.
 */
import type { Socket } from 'node:net';
import type { Random } from '../../../core/random.ts';
import type { Direction, Toxic } from '../proxy/toxic.ts';
import { createFlow, type Flow } from './flow.ts';

export interface Connection {
  readonly flows: Readonly<Record<Direction, Flow>>;
  destroy(): void;
}

export interface ConnectionParts {
  readonly client: Socket;
  readonly upstream: Socket;
  readonly toxics: Readonly<Record<Direction, readonly Toxic[]>>;
  readonly random: Random;
  /** Called when both sockets are closed. */
  readonly onClosed: () => void;
}

/** Connects two sockets that are open and paused. */
export function joinSockets(parts: ConnectionParts): Connection {
  const { client, upstream, toxics, random } = parts;
  const all = [...toxics.upstream, ...toxics.downstream];
  const closesWithReset = all.some(({ kind }) => kind.closesWithReset === true);

  function close(socket: Socket): void {
    if (socket.destroyed) return;
    if (closesWithReset) socket.resetAndDestroy();
    else socket.destroy();
  }

  let openSocketCount = 2;
  for (const socket of [client, upstream]) {
    socket.on('close', () => {
      openSocketCount -= 1;
      if (openSocketCount === 0) parts.onClosed();
    });
  }

  const flow = (direction: Direction, source: Socket, receiver: Socket): Flow =>
    createFlow({
      source,
      receiver,
      toxics: toxics[direction],
      random: random.fork(direction),
      closeReceiver: () => close(receiver),
    });

  return {
    flows: {
      upstream: flow('upstream', client, upstream),
      downstream: flow('downstream', upstream, client),
    },
    destroy() {
      close(client);
      close(upstream);
    },
  };
}
