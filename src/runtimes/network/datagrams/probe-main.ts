/** Opens a UDP socket in a node's network, and hands it to the parent; see `probe-sockets.ts`. */
import { serveParent } from '../../../core/host/rpc.ts';
import { bindSocket } from '../../../network/datagrams/socket.ts';
import type { SocketOpener } from './probe-sockets.ts';

serveParent({
  async handOver(port) {
    // The wildcard stays within the node's network, and survives a change of its address.
    process.send!({}, await bindSocket({ host: '0.0.0.0', port }));
  },
} satisfies SocketOpener);
