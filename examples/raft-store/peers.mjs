// Messages between nodes, as JSON lines over TCP. A message may be lost; Raft sends it again.
import { connect, createServer } from 'node:net';

const port = 9000;
const reconnectMs = 100;
const sockets = new Map();

export function sendToPeer(peer, message) {
  if (!sockets.has(peer)) sockets.set(peer, dial(peer));
  sockets.get(peer).write(`${JSON.stringify(message)}\n`);
}

export function listenToPeers(host, receive) {
  createServer((socket) => {
    let partialLine = '';
    socket.setEncoding('utf8');
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk) => {
      const lines = (partialLine + chunk).split('\n');
      partialLine = lines.pop();
      for (const line of lines) receive(JSON.parse(line));
    });
  }).listen(port, host);
}

function dial(peer) {
  const socket = connect({ host: peer, port, noDelay: true });
  socket.on('error', () => socket.destroy());
  socket.on('close', () => setTimeout(() => sockets.delete(peer), reconnectMs));
  return socket;
}
