/** Probes links from inside a node's network. Exits with the controller. */
import { connect } from 'node:net';
import { serveParent } from '../../../core/host/rpc.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { realSurroundings, type Surroundings } from '../../../core/seams/surroundings.ts';
import { probeLink } from '../../../network/links/probe.ts';
import { probeSource } from './addresses.ts';
import type { ProberApi } from './prober.ts';

const besideNode: Surroundings = {
  ...realSurroundings,
  connect: (address) => connect({ ...address, noDelay: true, localAddress: probeSource }),
};

serveParent({
  probe(link, address, script, timeoutMs) {
    const surroundings = link.from === clientsHost ? realSurroundings : besideNode;
    return probeLink(link, address, script, timeoutMs, surroundings);
  },
} satisfies ProberApi);
