/**
 * Sends one request on a new connection, which is enough for a readiness check without a driver.
 */
import { addAbortSignal } from 'node:stream';
import type { Address } from '../../core/seams/system.ts';
import { formatAddress } from '../../network/links/addresses.ts';
import type { StatusContext } from '../../config/definitions/define-server.ts';
import { surroundingsOf } from '../../config/definitions/status.ts';

/** Resolves with the bytes received, as Latin-1, as soon as `isComplete` accepts them. */
export function firstReply(
  { host, port }: Address,
  request: Uint8Array | string,
  isComplete: (reply: string) => boolean,
  context: StatusContext,
): Promise<string> {
  return new Promise((resolve, reject) => {
    // The context decides how to connect, because the network may be a simulated one.
    const socket = surroundingsOf(context).connect({ host, port }).setEncoding('latin1');
    addAbortSignal(context.signal, socket);
    let reply = '';
    socket.on('data', (chunk: string) => {
      reply += chunk;
      if (!isComplete(reply)) return;
      resolve(reply);
      // Close gracefully, because a reset would put an error in the server's log at every check.
      socket.end();
    });
    socket.on('error', reject);
    socket.on('close', () =>
      reject(new Error(`${formatAddress({ host, port })} closed the connection`)),
    );
    socket.write(request);
  });
}
