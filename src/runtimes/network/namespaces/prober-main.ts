/**
 * A child process that probes links (the proxies between hosts) from inside a node's or the
 * clients' network namespace, on request of `prober.ts`. In a node's namespace it also responds to
 * probes. It exits with its parent.
 */
import { connect } from 'node:net';
import { serveParent } from '../../../core/host/rpc.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { realSurroundings, type Surroundings } from '../../../core/seams/surroundings.ts';
import { probeLink } from '../../../network/links/probe.ts';
import { type Responder, startResponder } from '../../../network/links/responder.ts';
import { probePort, probeSource } from './addresses.ts';
import type { ProberApi } from './prober.ts';

/**
 * Connects from `probeSource`, so that the node's firewall does not count a probe as the node's own
 * traffic.
 */
const besideNode: Surroundings = {
  ...realSurroundings,
  connect: (address) => connect({ ...address, noDelay: true, localAddress: probeSource }),
};

let responder: Promise<Responder> | undefined;

serveParent({
  async respond() {
    // At the node's own address, the responder would look like one of the node's ports.
    await (responder ??= startResponder({ host: probeSource, port: probePort }));
  },
  probe(link, address, script, timeoutMs) {
    const surroundings = link.from === clientsHost ? realSurroundings : besideNode;
    return probeLink(link, address, script, timeoutMs, surroundings);
  },
} satisfies ProberApi);
