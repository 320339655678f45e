/**
 * The agent inside a run's network. It runs in the Toxiproxy container's network, where links'
 * addresses can be reached, and mounts the nodes' disks if these have faults. Its HTTP interface
 * for the controller: `POST /probe` returns a LinkProbe, `POST /accepts` a boolean, and `POST
 * /host` the result of a call of `Clocks` or `Disks`. `POST /empty` empties the disk of a node.
 * `POST /relay` controls the relay that loses replies, which runs in the agent.
 */
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { messageOf } from '../../core/errors.ts';
import { createLocalServer } from '../../core/host/http.ts';
import { acceptsConnection, probeLink } from '../../network/links/probe.ts';
import { createRelay } from '../../network/relay/relay.ts';
import { injectHostFaults } from '../host-faults.ts';
import type { AgentConfig, AgentQuestions } from './agent.ts';
import { perform } from './host-calls.ts';

const { host, port, faulty } = JSON.parse(process.argv[2]!) as AgentConfig;

// Nodes run as another user, and must be able to write to the files that the agent creates.
process.umask(0);
const injector = faulty && injectHostFaults(faulty, (node) => join(faulty.disksIn, node));
const nodesHost = injector && {
  clocks: injector.clocks,
  disks: injector.disks({ whileDead: (_, act) => act(), mayExit() {} }),
};

const answers: {
  readonly [Path in keyof AgentQuestions]: (question: AgentQuestions[Path]) => Promise<unknown>;
} = {
  '/probe': ({ link, address, greets, ask, timeoutMs }) =>
    probeLink(link, address, { greets, ask: Buffer.from(ask, 'base64') }, timeoutMs),
  '/accepts': ({ address, timeoutMs }) => acceptsConnection(address, timeoutMs),
  '/host': (call) => perform(nodesHost!, call),
  '/relay': createRelay().call,
  '/empty': ({ node }) => injector!.emptyDisk(node),
};

createLocalServer((request, response) => {
  void (async () => {
    if (request.method !== 'POST') return response.end();
    const answer = answers[request.url as keyof AgentQuestions] as (q: unknown) => Promise<unknown>;
    return response.end(JSON.stringify(await answer(await json(request))));
  })().catch((error: unknown) => response.writeHead(500).end(messageOf(error)));
}).listen(port, host);
