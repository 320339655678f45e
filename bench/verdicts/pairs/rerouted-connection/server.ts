/**
 * Serves registers at n1. Each node keeps a silent connection to the other, and dials again when it
 * breaks. It expects every error that a network can cause, and exits on any other.
 */
import { connect, createServer } from 'node:net';
import { openJournal } from '../../programs/shared/journal.ts';
import { serveRegisters, type Write } from '../../programs/shared/registers.ts';
import { serve } from '../../programs/shared/serve.ts';

const { NODE, HOST, BUG } = process.env;
const peerPort = 9000;
const redialMs = 200;
const ofNetwork = 'ECONNRESET ECONNREFUSED EPIPE ETIMEDOUT EHOSTUNREACH ENETUNREACH'.split(' ');

function tolerate(error: NodeJS.ErrnoException): void {
  if (!ofNetwork.includes(error.code!)) throw error;
}

function dial(): void {
  connect(peerPort, NODE === 'n1' ? 'n2' : 'n1')
    .on('error', tolerate)
    .on('close', () => setTimeout(dial, redialMs))
    .resume()
    .write('hello');
}

createServer((peer) => {
  // The bug: only the connections that the node opens have a handler for errors.
  if (BUG !== 'exits-on-reset') peer.on('error', tolerate);
  peer.resume();
}).listen(peerPort, HOST);
dial();
if (NODE === 'n1') serveRegisters(openJournal<Write>());
else serve((_, reply) => reply(421, 'ask n1'));
