/**
 * The controller's client of the agent: a small program of dsp's inside a run's network, with
 * access to the nodes' disks, for everything that cannot be done from this host.
 */
import { environmentError } from '../../core/errors.ts';
import type { Link, NodeId } from '../../core/model/ids.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { RelayCall } from '../../network/relay/relay.ts';
import { createTransport } from '../../network/links/transport.ts';
import type { HostCall } from './host-calls.ts';

/** The agent's configuration at its start, as JSON. */
export interface AgentConfig {
  readonly host: string;
  readonly port: number;
  /** The nodes whose clocks and disks will have faults; each has its disk below `disksIn`. */
  readonly faulty:
    | (Pick<Topology, 'nodes'> & Pick<ClusterSpec, 'seed'> & { readonly disksIn: string })
    | null;
}

/** The agent's requests, by path. */
export interface AgentQuestions {
  readonly '/probe': {
    readonly link: Link;
    readonly address: Address;
    readonly greets: boolean;
    /** Base64. */
    readonly ask: string;
    readonly timeoutMs: number;
  };
  readonly '/accepts': { readonly address: Address; readonly timeoutMs: number };
  readonly '/host': HostCall;
  readonly '/relay': RelayCall;
  readonly '/empty': { readonly node: NodeId };
}

export interface Agent extends Disposable {
  isReady(): Promise<boolean>;
  ask<Path extends keyof AgentQuestions>(
    path: Path,
    question: AgentQuestions[Path],
  ): Promise<unknown>;
}

/** Added to the timeout of the request itself. */
const answerMsMax = 20_000;
/** All links of a cluster are probed at once. */
const atOnceMax = 512;

/** A client of the agent that listens at `url`. */
export function agentAt(url: string): Agent {
  const transport = createTransport(answerMsMax, atOnceMax, "the agent in the run's network");
  return {
    isReady: () =>
      transport.send('GET', url).then(
        ({ status }) => status === 200,
        () => false,
      ),
    async ask(path, body) {
      const reply = await transport.send('POST', `${url}${path}`, { body });
      if (reply.status !== 200)
        throw environmentError(`the agent in the run's network failed: ${reply.body}`);
      return reply.body === '' ? undefined : JSON.parse(reply.body);
    },
    [Symbol.dispose]: () => transport[Symbol.dispose](),
  };
}
