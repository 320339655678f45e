/**
 * Probes links from inside a node's network. Reads requests from standard input, one JSON line
 * each, and writes each result as a line; ends with its input.
 */
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { clientsHost } from '../../../core/model/ids.ts';
import { realSurroundings, type Surroundings } from '../../../core/seams/surroundings.ts';
import { probeLink } from '../../../network/links/probe.ts';
import { probeSource } from './addresses.ts';
import type { ProbeRequest } from './prober.ts';

const besideNode: Surroundings = {
  ...realSurroundings,
  connect: (address) => connect({ ...address, noDelay: true, localAddress: probeSource }),
};

for await (const line of createInterface(process.stdin)) {
  const { id, link, address, greets, ask, timeoutMs } = JSON.parse(line) as ProbeRequest;
  const script = { greets, ask: Buffer.from(ask, 'base64') };
  const surroundings = link.from === clientsHost ? realSurroundings : besideNode;
  void probeLink(link, address, script, timeoutMs, surroundings).then((probe) => {
    process.stdout.write(`${JSON.stringify({ id, probe })}\n`);
  });
}
process.exit();
