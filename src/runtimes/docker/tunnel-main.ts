/**
 * The far end of the port tunnel (`port-tunnel.ts`), which runs in a container of a run's network.
 * It exchanges JSON lines with dsp on standard input and output, and opens the connections that dsp
 * requests.
 */
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { Tunnel } from '../network/egress/tunnel.ts';
import type { ToTunnel } from './port-tunnel.ts';

const tunnel = new Tunnel((message) => void process.stdout.write(`${JSON.stringify(message)}\n`));

for await (const line of createInterface(process.stdin)) {
  const message = JSON.parse(line) as ToTunnel;
  if (message.kind === 'open') tunnel.join(message.id, connect(message.to));
  else tunnel.receive(message);
}
process.exit();
