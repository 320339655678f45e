/** Lets an exploration deliver an HTTP call of a relayed connection twice, or later. */
import { connect, type Socket } from 'node:net';
import type { CallDelivery } from '../../wire/scheduler/channel.ts';

/** A receiver that is silent for this long gets no more time to respond. */
const responseMsMax = 30_000;
/** Skips interim responses, such as `100 Continue`. */
const finalStatusLine = /^HTTP\/1\.[01] ([2-5]\d\d)\b/m;

export function callDeliveryOn(sender: Socket, receiver: Socket): CallDelivery {
  // A socket knows its peer only while it is connected.
  const peerNow = () => ({ host: receiver.remoteAddress, port: receiver.remotePort });
  let peer = peerNow();
  if (receiver.connecting) receiver.once('connect', () => (peer = peerNow()));
  return {
    respond(response) {
      sender.end(response).resume();
      receiver.end().resume();
    },
    resend: async (request) =>
      peer.port === undefined ? undefined : statusOf(connect(peer.port, peer.host), request),
  };
}

function statusOf(socket: Socket, request: Uint8Array): Promise<number | undefined> {
  const { promise, resolve } = Promise.withResolvers<number | undefined>();
  let received = '';
  socket.on('data', (bytes: Buffer) => {
    received += bytes.toString('latin1');
    const status = finalStatusLine.exec(received)?.[1];
    if (status === undefined) return;
    resolve(Number(status));
    // The rest is read, because a server may abort its handler when the client resets.
    socket.removeAllListeners('data').end().resume();
  });
  socket.on('error', () => {}).on('close', () => resolve(undefined));
  socket.setTimeout(responseMsMax, () => socket.destroy());
  socket.unref().write(request);
  return promise;
}
