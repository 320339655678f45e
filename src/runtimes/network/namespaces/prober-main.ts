/**
 * Probes links from inside a node's network. Reads requests from standard input, one JSON line
 * each, and writes each result as a line; ends with its input.
 */
import { createInterface } from 'node:readline';
import { probeLink } from '../../../links/probe.ts';
import type { ProbeRequest } from './prober.ts';
import { proberGid } from './rules.ts';

process.setgid!(proberGid);

for await (const line of createInterface(process.stdin)) {
  const { id, link, address, greets, ask, timeoutMs } = JSON.parse(line) as ProbeRequest;
  const script = { greets, ask: Buffer.from(ask, 'base64') };
  void probeLink(link, address, script, timeoutMs).then((probe) => {
    process.stdout.write(`${JSON.stringify({ id, probe })}\n`);
  });
}
process.exit();
