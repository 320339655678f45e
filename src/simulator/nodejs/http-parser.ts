/** Node's parser of HTTP messages, which an open connection has. */
// Not the global one, whose calls by a node are reported as a bypass of Env.
import { setImmediate } from 'node:timers';

export interface WithParser {
  parser?: { remove(): void; close(): void } | null;
}

/**
 * Node.js frees a parser when its connection is closed, which never happens to connections of a
 * process that is gone. Later, because the parser may be what runs at this moment. A connection
 * that is closed until then has given its parser back, and another one may have it.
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
