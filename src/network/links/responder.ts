/**
 * The far end of the probes of a server's links. No request gets a response from every server, and
 * some crash on bytes that they do not expect, so dsp responds to its probes itself.
 *
 * Each link has one more proxy, which leads to the responder. It gets every fault of the link, like
 * the proxies of the server's ports, and the firewall cuts it by the same pair of addresses. So a
 * probe shows what the link does to traffic, and says nothing about the state of the server.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type HostPair, linkName } from '../../core/model/ids.ts';
import { type Deployment, probeScripts, usesEnv } from '../../core/model/roles.ts';
import type { Address, ProbeScript } from '../../core/seams/system.ts';
import type { ProbeScripts } from './probe.ts';

export const responderScript: ProbeScript = { greets: false, ask: Buffer.from('dsp-probe\n') };

/** False for dsp's demo programs, whose protocol has a probe. */
export const needsResponder = ({ system }: Deployment): boolean => !usesEnv(system);

/** What the probes of each link send. */
export const linkProbeScripts = (deployment: Deployment): ProbeScripts =>
  needsResponder(deployment) ? () => responderScript : probeScripts(deployment);

/** It does not begin with the link's name, so that its connections are not counted as traffic. */
export const probeProxyName = (link: HostPair): string => `probe:${linkName(link)}`;

export interface Responder extends Disposable {
  readonly address: Address;
}

/** A cut can swallow the end of a probe, which would leave its connection open forever. */
const idleMsMax = 30_000;

/** Responds to the first bytes of each connection with one byte. It keeps no process alive. */
export async function startResponder({ host, port }: Address): Promise<Responder> {
  const server = createServer({ noDelay: true }, (socket) => {
    socket.unref();
    socket.setTimeout(idleMsMax, () => socket.destroy());
    socket.on('error', () => {});
    socket.once('data', () => socket.write('\n'));
  });
  await once(server.listen({ host, port, backlog: 4096, exclusive: true }).unref(), 'listening');
  return {
    address: { host, port: (server.address() as AddressInfo).port },
    [Symbol.dispose]: () => void server.close(),
  };
}
