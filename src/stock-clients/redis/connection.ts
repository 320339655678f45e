/** One connection to a Redis server or a Sentinel. It never reconnects, queues or resends. */
import { messageOf } from '../../core/errors.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import type { StockClientSettings } from '../../core/model/stock-clients.ts';
import { closeWith } from '../lifetime.ts';
import { loginRefused } from '../servers.ts';
import type { Server } from '../stock-client.ts';

export type RedisCommand = (name: string, ...args: readonly string[]) => Promise<unknown>;

export interface RedisConnection {
  /** Rejects with a `SessionError`, or with the server's error. */
  readonly send: RedisCommand;
  /** The fields of `INFO` when the connection was opened. */
  readonly info: Fields;
  /** `standalone`, `sentinel` or `cluster`. */
  readonly mode: string | undefined;
}

export type Fields = Readonly<Record<string, string | undefined>>;

export async function openRedis(
  server: Server,
  settings: StockClientSettings,
  lifetime: AbortSignal,
): Promise<RedisConnection> {
  const { Redis } = await import('ioredis');
  const client = new Redis({
    host: server.address.host,
    port: server.address.port,
    // Redis-compatible servers may not support RESP3, which ioredis uses by default.
    protocol: 2,
    lazyConnect: true,
    retryStrategy: null,
    enableOfflineQueue: false,
    enableReadyCheck: false,
    autoResendUnfulfilledCommands: false,
    disableClientInfo: true,
    disconnectTimeout: 0,
  });
  client.on('error', () => {}); // An error also rejects the command that it concerns.
  closeWith(lifetime, () => client.disconnect());
  await client.connect();
  const send: RedisCommand = async (name, ...args) => {
    if (client.status !== 'ready') throw new SessionError('not-sent');
    try {
      return await client.call(name, ...args);
    } catch (error) {
      throw (error as Error).name === 'ReplyError' ? error : new SessionError('connection-lost');
    }
  };
  const loginError = await logIn(send, settings);
  const reply = await send('INFO').catch((error: unknown) => {
    const isRefused = /^(NOAUTH|NOPERM|DENIED)\b/.test(messageOf(error));
    throw isRefused ? loginRefused(server, loginError ?? error) : error;
  });
  const info = fieldsOfInfo(reply);
  // Valkey has renamed the field.
  return { send, info, mode: info['redis_mode'] ?? info['server_mode'] };
}

/**
 * Tries both passwords, because a node says whether it is a Sentinel only after the login. An error
 * is returned instead of thrown, because Sentinels often need no password at all.
 */
async function logIn(
  send: RedisCommand,
  { user, password, sentinelPassword }: StockClientSettings,
): Promise<unknown> {
  const logins: string[][] = [];
  if (password) logins.push(user === undefined ? [password] : [user, password]);
  if (sentinelPassword) logins.push([sentinelPassword]);
  let lastError: unknown;
  for (const login of logins) {
    try {
      await send('AUTH', ...login);
      return undefined;
    } catch (error) {
      lastError = error;
    }
  }
  return lastError;
}

/** Parses the `name:value` lines of `INFO` and `CLUSTER INFO`. */
export const fieldsOfInfo = (reply: unknown): Fields =>
  Object.fromEntries(
    [...String(reply).matchAll(/^(\w+):(.*)$/gm)].map(([, name, value]) => [name!, value]),
  );

export const isDisconnectedReplica = (info: Fields): boolean =>
  info['role'] === 'slave' && info['master_link_status'] !== 'up';
