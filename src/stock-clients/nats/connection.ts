/** One connection to a NATS server, for requests to JetStream's JSON API. */
import { messageOf } from '../../core/errors.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import type { StockClientSettings } from '../../core/model/stock-clients.ts';
import { closeWith } from '../lifetime.ts';
import { loginRefused } from '../servers.ts';
import type { Server } from '../stock-client.ts';

/** The part of @nats-io/transport-node that is used. */
export interface NatsDriver {
  connect(options: object): Promise<{
    readonly info: { readonly server_name: string; readonly jetstream?: boolean };
    request(subject: string, data: string, options: object): Promise<{ json(): unknown }>;
    isClosed(): boolean;
    close(): Promise<void>;
  }>;
}

export interface NatsConnection {
  readonly serverName: string;
  readonly hasJetStream: boolean;
  /** Rejects with a `SessionError` if there is no reply. */
  readonly request: <T>(subject: string, body?: unknown, timeoutMs?: number) => Promise<Reply<T>>;
  readonly isOpen: () => boolean;
}

type Reply<T> = T & {
  readonly error?: { readonly err_code?: number; readonly description: string };
};

const connectMsMax = 3000;
/** The driver needs a limit. The operation's own timeout ends a request earlier. */
const requestMsMax = 600_000;

export async function openNats(
  driver: NatsDriver,
  server: Server,
  { user, password, token }: StockClientSettings,
  lifetime: AbortSignal,
): Promise<NatsConnection> {
  const options = {
    servers: `${server.address.host}:${server.address.port}`,
    ignoreClusterUpdates: true,
    reconnect: false,
    timeout: connectMsMax,
    ...(user && { user, pass: password }),
    ...(token && { token }),
  };
  const connection = await driver.connect(options).catch((error: unknown) => {
    throw /authorization violation/i.test(messageOf(error)) ? loginRefused(server, error) : error;
  });
  closeWith(lifetime, () => void connection.close());
  return {
    serverName: connection.info.server_name,
    hasJetStream: connection.info.jetstream === true,
    isOpen: () => !connection.isClosed(),
    async request<T>(subject: string, body?: unknown, timeout = requestMsMax) {
      if (connection.isClosed()) throw new SessionError('not-sent');
      try {
        const reply = await connection.request(subject, JSON.stringify(body) ?? '', { timeout });
        return reply.json() as Reply<T>;
      } catch (error) {
        // The server reports this only if it has passed the message to no subscriber and no route.
        if (/^no responders/i.test(messageOf(error)))
          throw new SessionError('no-leader', messageOf(error));
        if (connection.isClosed()) throw new SessionError('connection-lost');
        throw new SessionError('node-failed', `no reply from JetStream: ${messageOf(error)}`);
      }
    },
  };
}
