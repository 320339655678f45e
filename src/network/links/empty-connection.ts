/**
 * Tests a server of any protocol without sending it a byte: connects, and closes the sending side.
 * The kernel completes a connection even for a paused or starting server, but only the server
 * itself can greet or close its end, as nearly all do when they read the end of a stream.
 */
import { connect } from 'node:net';
import type { Address } from '../../core/seams/system.ts';

export type Reaction = 'reacted' | 'silent' | 'refused';

/**
 * A port forwarder also accepts and closes when no server is behind it. So a close within the first
 * `holdMs`, during which the connection is kept open, counts as a refusal.
 */
export function tryEmptyConnection(
  { host, port }: Address,
  timeoutMs: number,
  holdMs = 0,
): Promise<Reaction> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    let onClose: Reaction = 'refused';
    let hold: NodeJS.Timeout | undefined;
    const end = (): void => {
      onClose = 'reacted';
      socket.end();
    };
    const timeout = setTimeout(() => {
      resolve(socket.connecting ? 'refused' : 'silent');
      socket.destroy();
    }, holdMs + timeoutMs);
    socket.on('connect', () => {
      if (holdMs === 0) end();
      else hold = setTimeout(end, holdMs);
    });
    // The rest of a greeting is read too, because closing with unread data would send a reset.
    socket.on('data', () => resolve('reacted'));
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(timeout);
      clearTimeout(hold);
      resolve(onClose);
    });
  });
}
