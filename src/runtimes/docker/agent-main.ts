/**
 * The entry point of the agent, a helper container that probes links, runs the relay, and injects
 * clock and disk faults. It shares the Toxiproxy container's network, where the links' addresses
 * are reachable, and mounts the nodes' disks if they have faults. It serves `AgentServices` over
 * HTTP to the controller, dsp's main process, whose client is in `agent.ts`.
 */
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { messageOf } from '../../core/errors.ts';
import { createLocalServer } from '../../core/host/http.ts';
import { invoke, type RpcRequest } from '../../core/host/rpc.ts';
import { acceptsConnection, probeLink } from '../../network/links/probe.ts';
import { startResponder } from '../../network/links/responder.ts';
import { DatagramProxy } from '../../network/datagrams/proxy.ts';
import { createRelay } from '../../network/relay/relay.ts';
import { injectHostFaults } from '../host-faults.ts';
import type { AgentConfig, AgentServices } from './agent.ts';

const { host, port, faulty } = JSON.parse(process.argv[2]!) as AgentConfig;

// Nodes run as another user, and must be able to write to the files that the agent creates.
process.umask(0);
const injector = faulty && injectHostFaults(faulty, (node) => join(faulty.disksIn, node));

// Toxiproxy shares this loopback.
const responder = await startResponder({ host: '127.0.0.1', port: 0 });

const services: Partial<AgentServices> = {
  prober: {
    probe: (link, address, { greets, askBase64 }, timeoutMs) =>
      probeLink(link, address, { greets, ask: Buffer.from(askBase64, 'base64') }, timeoutMs),
    accepts: acceptsConnection,
    responderAddress: async () => responder.address,
  },
  relay: createRelay(),
  datagrams: new DatagramProxy(),
  ...(injector && {
    clocks: injector.clocks,
    disks: {
      // The agent has no control over the nodes' processes, so the hooks for them do nothing extra.
      ...injector.disks({ whileDead: (_, act) => act(), onDiskFreed() {} }),
      empty: (node) => injector.emptyDisk(node),
    },
  }),
};

createLocalServer((request, response) => {
  // `POST /NAME` calls a method of that service. Any other request is a readiness check.
  void (async () => {
    if (request.method !== 'POST') return response.end();
    const service = services[request.url!.slice(1) as keyof AgentServices]!;
    return response.end(JSON.stringify(await invoke(service, (await json(request)) as RpcRequest)));
  })().catch((error: unknown) => response.writeHead(500).end(messageOf(error)));
}).listen(port, host);
