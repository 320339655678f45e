/**
 * The forwarder of `ipv6-localhost.ts`, in one node's network. It passes the other nodes' ports of
 * `::1` on to 127.0.0.1, where the firewall takes over, and offers the node's own ports of `::1` at
 * its IPv4 address. It exits with its parent.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { serveParent } from '../../../core/host/rpc.ts';
import { listenersAtIpv6Localhost } from '../../tcp-table.ts';
import { splice } from '../rootless/splice.ts';
import type { ForwarderApi } from './ipv6-localhost.ts';
import { localhostAddress } from './view.ts';

const pollMs = 200;
const offered = new Map<number, Server>();

serveParent({
  async start(address, peerPorts) {
    const servers = peerPorts.map((port) => forward(port, '::1', localhostAddress));
    await Promise.all(servers.map((server) => once(server, 'listening')));
    setInterval(() => offerOwnPorts(address, peerPorts), pollMs);
  },
} satisfies ForwarderApi);

function forward(port: number, from: string, to: string): Server {
  return createServer((socket) => splice(socket, connect(port, to))).listen(port, from);
}

/** A port is open only while the node's is, or a node that is still starting would look ready. */
function offerOwnPorts(address: string, peerPorts: readonly number[]): void {
  const listening = listenersAtIpv6Localhost(readFileSync('/proc/self/net/tcp6', 'utf8'));
  const ports = new Set(listening).difference(new Set(peerPorts));
  for (const [port, server] of offered) {
    if (ports.has(port)) continue;
    server.close();
    offered.delete(port);
  }
  // If the port is in use, the node listens for IPv4 too, and is reached without the forwarder.
  for (const port of ports.difference(offered))
    offered.set(
      port,
      forward(port, address, '::1').on('error', () => {}),
    );
}
