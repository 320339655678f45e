/**
 * The relay, which runs in the clients' network namespace. It receives connections that the
 * controller has accepted on this host, and joins each with a new connection inside the run's
 * network. That works because a socket stays in the namespace in which it was created, whichever
 * process holds it. Exits with the controller.
 */
import { connect, type Socket } from 'node:net';
import type { Address } from '../../../core/seams/system.ts';
import { splice } from './splice.ts';

process.on('message', (target: Address, accepted: Socket | undefined) => {
  if (accepted !== undefined) splice(accepted, connect(target));
});
process.on('disconnect', () => process.exit());
process.send!('ready');
