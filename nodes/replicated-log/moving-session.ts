/**
 * A session that moves to the next node after every few requests, and takes its session token (the
 * newest log index that it has seen) along. It also moves after an error, so it is always open.
 */
import type { ClientEnv } from '../kit/node-connection.ts';
import type { ClientCall } from '../kit/requests.ts';
import { openRequestSession, type RequestSession } from '../kit/session.ts';

const requestsPerNode = 3;

/** `nodes` are connections to all nodes, in the order in which the client uses them. */
export function movingSession<C extends ClientCall>(
  nodes: readonly ClientEnv[],
  client: string,
): RequestSession<C> {
  const opened = new Map<number, RequestSession<C>>();
  let requests = 0;
  let current = 0;
  let seen = 0;
  let answeredBy: string | undefined;

  const sessionAt = async (index: number): Promise<RequestSession<C>> => {
    const known = opened.get(index);
    if (known?.isOpen() === true) return known;
    const session = await openRequestSession<C>(nodes[index]!, client);
    opened.set(index, session);
    return session;
  };
  return {
    async request(call, signal) {
      if (++requests % requestsPerNode === 0) current = (current + 1) % nodes.length;
      try {
        const session = await sessionAt(current);
        const value = await session.request(call, signal);
        seen = Math.max(seen, session.seen());
        answeredBy = session.answeredBy();
        return value;
      } catch (thrown) {
        current = (current + 1) % nodes.length;
        throw thrown;
      }
    },
    seen: () => seen,
    answeredBy: () => answeredBy,
    isOpen: () => true,
    async close() {
      for (const session of opened.values()) await session.close();
    },
  };
}
