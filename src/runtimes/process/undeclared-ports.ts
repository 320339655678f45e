/**
 * Finds ports that the members of a cluster use to reach each other, and that `ports.peers` does
 * not list. Members reach each other through links, the proxies that inject network faults.
 *
 * A link has proxies at the declared ports only. Connections to other ports fail, and so does
 * everything that needs them, such as Sentinel's vote on a failover. A refused connection leaves no
 * trace on the host. So for a moment this module listens at the links' addresses, at each port at
 * which all members listen themselves, and closes every incoming connection.
 */
import { createServer, type Server } from 'node:net';
import type { Link } from '../../core/model/ids.ts';
import type { UndeclaredPort } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import { hostClock, nsPerMs, sleep } from '../../core/time.ts';

/** How long to listen. Most servers retry a connection every second. */
const waitMs = 1500;
const pollMs = 50;

export interface Members {
  /** The ports at which each member listens. */
  readonly listening: readonly (readonly number[])[];
  readonly declared: readonly number[];
  /** The links between members, with the addresses at which the members reach each other. */
  readonly links: readonly { readonly link: Link; readonly address: Address }[];
}

/**
 * The first connection seen at each undeclared port. Returns at once if the members share no such
 * port.
 */
export async function undeclaredPorts(members: Members): Promise<readonly UndeclaredPort[]> {
  const ports = sharedPorts(members);
  const found = new Map<number, UndeclaredPort>();
  const listeners = members.links.flatMap(({ link, address }) =>
    ports.map((port) =>
      listen({ host: address.host, port }, () => {
        if (!found.has(port)) found.set(port, { ...link, port });
      }),
    ),
  );
  for (let waitedMs = 0; waitedMs < waitMs && found.size < ports.length; waitedMs += pollMs)
    await sleep(hostClock, pollMs * nsPerMs);
  await Promise.all(listeners.map(closed));
  return [...found.values()];
}

/** The undeclared ports at which every member listens. */
function sharedPorts({ listening, declared }: Members): readonly number[] {
  const [first = [], ...others] = listening;
  return [...new Set(first)].filter(
    (port) => !declared.includes(port) && others.every((ports) => ports.includes(port)),
  );
}

/** An address that is in use is skipped. */
function listen(address: Address, onConnection: () => void): Server {
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.resetAndDestroy();
    onConnection();
  });
  return server.on('error', () => {}).listen(address);
}

const closed = (server: Server): Promise<void> =>
  new Promise((resolve) => void server.close(() => resolve()));
