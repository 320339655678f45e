/** Asks several servers the same question, and words the errors of a set-up. */
import { DspError, environmentError, messageOf } from '../core/errors.ts';
import { SessionError } from '../core/model/error-registry.ts';
import { withLifetime } from './lifetime.ts';
import type { Server } from './stock-client.ts';

type Question<T> = (server: Server, lifetime: AbortSignal) => Promise<T>;

const askMsMax = 5000;

/**
 * The replies in the order of the servers. A server outside `clients` that fails is left out; any
 * other failure is thrown with the node's name.
 */
export async function askEach<T extends object>(
  servers: readonly Server[],
  lifetime: AbortSignal,
  ask: Question<T>,
): Promise<(T & { readonly server: Server })[]> {
  const replies = servers.map(async (server) => {
    const limit = AbortSignal.any([lifetime, AbortSignal.timeout(askMsMax)]);
    try {
      return [{ ...(await withLifetime(limit, (own) => ask(server, own))), server }];
    } catch (error) {
      if (!server.servesClients) return [];
      throw error instanceof DspError ? error : new Error(`${server.node}: ${messageOf(error)}`);
    }
  });
  return (await Promise.all(replies)).flat();
}

/** The first server to confirm that it leads. All are asked at once, because some may be frozen. */
export const findLeading = (
  servers: readonly Server[],
  lifetime: AbortSignal,
  leads: Question<boolean>,
): Promise<Server> =>
  withLifetime(lifetime, (search) =>
    Promise.any(
      servers.map(async (server) => {
        if (await leads(server, search)) return server;
        throw new SessionError('not-leader');
      }),
    ),
  ).catch(() => Promise.reject(new SessionError('no-leader')));

/** The server of the node that is reported as the leader. */
export function leaderNamed(servers: readonly Server[], leader: string | undefined): Server {
  const server = servers.find(({ node }) => node === leader);
  if (server === undefined) throw new SessionError('no-leader');
  return server;
}

export const clientServers = (servers: readonly Server[]): Server[] =>
  servers.filter(({ servesClients }) => servesClients);

export const listNodes = (replies: readonly { readonly server: Server }[]): string =>
  replies.map(({ server }) => server.node).join(', ');

export const notJoined = (evidence: string): string =>
  `the nodes are not joined into one cluster: ${evidence}`;

/** For servers whose users are fixed when they start, so that waiting does not help. */
export const loginRefused = ({ node }: Server, error: unknown): DspError =>
  environmentError(`${node} refused the stock client's login: ${messageOf(error)}`, loginHint);

export const loginHint = 'set `stockClient` to { name, user, password }';

/** Three copies survive the loss of one node, and are what the servers' manuals recommend. */
export const replicasDefault = (servers: number): number => Math.min(servers, 3);
