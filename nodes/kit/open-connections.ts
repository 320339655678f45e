/** Counts a node's open connections of one kind, whichever end closes them. */
import type { Connection, ConnectionEvents } from '../sdk/network.ts';

export interface OpenConnections {
  count(): number;
  /**
   * Passes the connection to `accept`, and counts it until it closes. `accept` refuses it by
   * returning undefined.
   */
  admit(
    connection: Connection,
    accept: (connection: Connection) => ConnectionEvents | undefined,
  ): ConnectionEvents | undefined;
}

export function openConnections(): OpenConnections {
  const open = new Set<Connection>();
  return {
    count: () => open.size,
    admit(connection, accept) {
      open.add(connection);
      const handler = accept({
        send: (frame) => connection.send(frame),
        close() {
          open.delete(connection);
          connection.close();
        },
      });
      if (handler === undefined) open.delete(connection);
      return (
        handler && {
          frame: (frame) => handler.frame(frame),
          closed(why) {
            open.delete(connection);
            handler.closed(why);
          },
        }
      );
    },
  };
}
