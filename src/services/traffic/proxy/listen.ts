/** Opens the recorder's port on loopback. */
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { environmentError, messageOf } from '../../../core/errors.ts';

/**
 * Listens on 127.0.0.1, and for a fixed port also on ::1. Tests with a fixed address often use
 * `localhost`, and would otherwise reach a development server that listens on ::1.
 */
export async function listenOnLoopback(
  newServer: () => Server,
  port: number | undefined,
): Promise<{ readonly servers: readonly Server[]; readonly port: number }> {
  const servers: Server[] = [];
  for (const host of port ? ['127.0.0.1', '::1'] : ['127.0.0.1']) {
    try {
      const server = newServer().listen(port ?? 0, host);
      await once(server, 'listening');
      servers.push(server);
    } catch (cause) {
      const isInUse = (cause as NodeJS.ErrnoException).code === 'EADDRINUSE';
      // The machine may have no IPv6.
      if (host === '::1' && !isInUse) continue;
      for (const server of servers) server.close();
      throw environmentError(
        `dsp cannot record on port ${port ?? 0}: ${isInUse ? 'it is in use' : messageOf(cause)}`,
        isInUse
          ? 'stop the server that listens there: dsp starts the application itself'
          : undefined,
        cause,
      );
    }
  }
  return { servers, port: (servers[0]!.address() as AddressInfo).port };
}
