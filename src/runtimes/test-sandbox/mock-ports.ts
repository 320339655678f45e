/**
 * Lets the service call a mock that its tests start. Such a system has the mock's port in
 * `outside`, as `localhost:9000`. If nothing on this host listens there, the port is taken to be
 * the tests', and its connections are relayed into their network.
 */
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import type { OutsideAddress } from '../../core/model/outside.ts';
import { isThisHost } from '../network/egress/policy.ts';
import { startGatewayRelay } from '../network/rootless/relay.ts';

interface MockPorts extends Disposable {
  readonly ports: readonly number[];
}

/** `prefix` enters the tests' network. */
export async function publishMockPorts(
  outside: readonly OutsideAddress[],
  prefix: readonly string[],
  onSpawn: (pid: number) => void,
): Promise<MockPorts> {
  const local = outside.flatMap((each) =>
    'host' in each && isThisHost(each.host) ? each.port : [],
  );
  if (local.length === 0) return { ports: [], [Symbol.dispose]() {} };
  const relay = await startGatewayRelay(prefix, onSpawn);
  const listeners = new DisposableStack();
  const ports: number[] = [];
  for (const port of new Set(local)) {
    const newServer = (): Server =>
      createServer({ pauseOnConnect: true }, (accepted) =>
        relay.forward(accepted, { host: 'localhost', port }),
      );
    if (listeners.use(await listenIfFree(port, newServer)) !== undefined) ports.push(port);
  }
  return { ports, [Symbol.dispose]: () => listeners.dispose() };
}

async function listenIfFree(
  port: number,
  newServer: () => Server,
): Promise<Disposable | undefined> {
  using listeners = new DisposableStack();
  for (const host of ['127.0.0.1', '::1']) {
    // A failed accept affects only one connection, whose client notices it.
    const server = newServer().on('error', () => {});
    listeners.defer(() => void server.close());
    try {
      await once(server.listen(port, host), 'listening');
    } catch (error) {
      const lacksIpv6 = host === '::1' && (error as NodeJS.ErrnoException).code !== 'EADDRINUSE';
      if (!lacksIpv6) return undefined;
    }
  }
  return listeners.move();
}
