/** Frees the native HTTP parser of a connection whose simulated process has ended. */
// Not the global one, whose calls by a node are reported as a bypass of Env.
import { setImmediate } from 'node:timers';

export interface WithParser {
  parser?: { remove(): void; close(): void } | null;
}

/**
 * Node.js frees a parser when its connection closes, which never happens in a dead process. This is
 * deferred, because the parser may be running right now. It reads `socket.parser` only then: a
 * connection that closes in between returns its parser to the pool, for another one to use.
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
