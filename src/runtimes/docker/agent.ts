/**
 * The client with which dsp's main process calls the agent, a helper container inside a run's
 * network with access to the nodes' disks. The agent does what this host cannot: it probes links,
 * runs the relay (which observes the traffic on the links), and injects clock and disk faults.
 */
import { environmentError } from '../../core/errors.ts';
import { type Remote, remote } from '../../core/host/rpc.ts';
import type { Link, NodeId } from '../../core/model/ids.ts';
import type { Clocks, Disks } from '../../core/seams/host-faults.ts';
import type { LinkProbe } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import type { DatagramProxy } from '../../network/datagrams/proxy.ts';
import type { RelayApi } from '../../network/relay/relay.ts';
import { createTransport } from '../../network/links/transport.ts';
import type { FaultyHosts } from '../host-faults.ts';

/** The agent's configuration at its start, as JSON. */
export interface AgentConfig {
  readonly host: string;
  readonly port: number;
  /** The nodes whose clocks and disks will have faults; each has its disk below `disksIn`. */
  readonly faulty: (FaultyHosts & { readonly disksIn: string }) | null;
}

/** Each service is served at `POST /NAME`. */
export interface AgentServices {
  readonly prober: {
    probe(link: Link, address: Address, script: JsonScript, timeoutMs: number): Promise<LinkProbe>;
    accepts(address: Address, timeoutMs: number): Promise<boolean>;
    /** Where the agent responds to the probes of servers' links. */
    responderAddress(): Promise<Address>;
  };
  readonly relay: RelayApi;
  readonly datagrams: DatagramProxy;
  readonly clocks: Clocks;
  readonly disks: Disks & { empty(node: NodeId): Promise<boolean> };
}

/**
 * A probe's script in a form that JSON can carry: whether the server speaks first, and the request.
 */
interface JsonScript {
  readonly greets: boolean;
  readonly askBase64: string;
}

export interface Agent extends Omit<AgentServices, 'datagrams'>, Disposable {
  readonly datagrams: Remote<DatagramProxy>;
  isReady(): Promise<boolean>;
}

/** The time limit for each call to the agent. */
const responseMsMax = 20_000;
/** The most concurrent calls. It is high because all links of a cluster are probed at once. */
const concurrencyMax = 512;

/** A client of the agent that listens at `url`. */
export function agentAt(url: string): Agent {
  const transport = createTransport(
    responseMsMax,
    concurrencyMax,
    "the agent in the run's network",
  );
  const service = <Name extends keyof AgentServices>(name: Name) =>
    remote<AgentServices[Name]>(async (body) => {
      const reply = await transport.send('POST', `${url}/${name}`, { body });
      if (reply.status !== 200)
        throw environmentError(`the agent in the run's network failed: ${reply.body}`);
      return reply.body === '' ? undefined : JSON.parse(reply.body);
    });
  return {
    isReady: () =>
      transport.send('GET', url).then(
        ({ status }) => status === 200,
        () => false,
      ),
    prober: service('prober'),
    relay: service('relay'),
    datagrams: service('datagrams'),
    clocks: service('clocks'),
    disks: service('disks'),
    [Symbol.dispose]: () => transport[Symbol.dispose](),
  };
}
