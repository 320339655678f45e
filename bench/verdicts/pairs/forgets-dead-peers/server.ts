/** Lists the peers whose heartbeats arrive, over UDP. */
import { createSocket } from 'node:dgram';
import { serve } from '../../programs/shared/serve.ts';

const { BUG, HOST, NAME = '', PEERS = '' } = process.env;
const port = 7946;
const heartbeatMs = 200;
const suspectAfterMs = 4000;
const forgetAfterMs = 30_000;

const lastSeenMs = new Map(PEERS.split(',').map((peer) => [peer, performance.now()]));
const seenWithin = (ms: number): string[] =>
  [...lastSeenMs].flatMap(([peer, atMs]) => (performance.now() - atMs < ms ? peer : []));

const socket = createSocket('udp4', (bytes) => {
  if (lastSeenMs.has(bytes.toString())) lastSeenMs.set(bytes.toString(), performance.now());
}).bind(port, HOST);

setInterval(() => {
  // The bug: after a long cut, each side waits for the other to make contact.
  const contacted = seenWithin(BUG === 'forgets-dead-peers' ? forgetAfterMs : Infinity);
  for (const peer of contacted) socket.send(NAME, port, peer, () => {});
}, heartbeatMs);

serve((_request, reply) => reply(200, [NAME, ...seenWithin(suspectAfterMs)]));
