/** Opens the UDP sockets through which dsp passes datagrams on. */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import type { Address } from '../../core/seams/system.ts';

/** Holds a burst while the process waits for a CPU. Linux caps it at `net.core.rmem_max`. */
const recvBufferSize = 4 * 1024 * 1024;

/** A datagram that the socket cannot send is lost silently, as it would be on a network. */
export async function bindSocket({ host, port }: Address): Promise<Socket> {
  const socket = createSocket({ type: 'udp4', recvBufferSize }).on('error', () => {});
  try {
    await once(socket.bind(port, host), 'listening');
  } catch (error) {
    socket.close();
    throw error;
  }
  return socket;
}
