/** Frees the native HTTP parser of a connection whose simulated process has ended. */
// Imported, because dsp wraps the global `setImmediate` to report nodes that use real timers.
import { setImmediate } from 'node:timers';

export interface WithParser {
  parser?: { remove(): void; close(): void } | null;
}

/**
 * Frees the socket's parser. Node.js does that when the connection closes, but a dead process never
 * sees the close.
 *
 * The work is deferred, because the parser may be running right now. `socket.parser` is read only
 * afterwards: if the connection closes in between, its parser returns to Node's pool and may belong
 * to another connection.
 */
export function freeParser(socket: WithParser): void {
  setImmediate(() => {
    const { parser } = socket;
    if (parser === undefined || parser === null) return;
    socket.parser = null;
    parser.remove();
    parser.close();
  });
}
