/**
 * Reuses the connections of status requests. A run makes dozens of them a second, and a new
 * connection costs both sides more than its request.
 */
import type { Address } from '../../../src/core/seams/system.ts';
import { HttpConnection } from './http-connection.ts';

/** Longer than the pause between two polls, and too short to outlive a cluster. */
const idleMsMax = 300;

interface IdleConnection {
  readonly connection: HttpConnection;
  readonly expiry: NodeJS.Timeout;
}

/** By host and port. */
const idle = new Map<string, IdleConnection>();

/** `ask` may be called twice, because the server may just have closed a kept connection. */
export async function withStatusConnection<Result>(
  address: Address,
  signal: AbortSignal,
  ask: (connection: HttpConnection) => Promise<Result>,
): Promise<Result> {
  const key = `${address.host}:${address.port}`;
  const kept = takeIdle(key);
  const connection = kept ?? (await HttpConnection.open(address, signal));
  try {
    const result = await ask(connection);
    takeIdle(key)?.close();
    const expiry = setTimeout(() => takeIdle(key)?.close(), idleMsMax).unref();
    idle.set(key, { connection, expiry });
    return result;
  } catch (error) {
    const wasStale = kept?.isOpen === false && !signal.aborted;
    connection.close();
    if (wasStale) return withStatusConnection(address, signal, ask);
    throw error;
  }
}

function takeIdle(key: string): HttpConnection | undefined {
  const found = idle.get(key);
  idle.delete(key);
  clearTimeout(found?.expiry);
  return found?.connection;
}
