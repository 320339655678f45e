/** Counts a node's open connections of one kind, whichever end closes them. */
import type { Connection, ConnectionEvents } from '../sdk/network.ts';

export interface OpenConnections {
  count(): number;
  /**
   * Passes the connection to `take`, which refuses it with undefined, and counts it until it
   * closes.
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
    admit(connection, take) {
      open.add(connection);
      const owner = take({
        send: (frame) => connection.send(frame),
        close() {
          open.delete(connection);
          connection.close();
        },
      });
      if (owner === undefined) open.delete(connection);
      return (
        owner && {
          frame: (frame) => owner.frame(frame),
          closed(why) {
            open.delete(connection);
            owner.closed(why);
          },
        }
      );
    },
  };
}
