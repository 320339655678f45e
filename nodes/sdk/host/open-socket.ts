/** Opens the TCP connection of a session. */
import { connect, type Socket } from 'node:net';
import { messageOf } from '../../../src/core/errors.ts';
import { SessionError } from '../../../src/core/model/error-registry.ts';
import type { Address } from '../../../src/core/seams/system.ts';

/** Resolves once connected; rejects with `not-connected`, also when `signal` aborts first. */
export function openSocket(address: Address, signal: AbortSignal): Promise<Socket> {
  return new Promise((resolve, reject) => {
    // As an option of `connect`, the signal would also destroy the socket once it is in use.
    const socket = connect({ ...address, noDelay: true });
    const abort = (): void => void socket.destroy(new Error(messageOf(signal.reason)));
    socket.once('error', (error) => {
      signal.removeEventListener('abort', abort);
      reject(new SessionError('not-connected', error.message));
    });
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort, { once: true });
    socket.once('connect', () => {
      signal.removeEventListener('abort', abort);
      resolve(socket);
    });
  });
}
