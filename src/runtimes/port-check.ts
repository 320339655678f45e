/**
 * Decides whether a real node is ready, if its definition has no `ready`, `status` or probe.
 *
 * A port that dsp's HTTP client will use gets an HTTP request. Any other gets an empty connection,
 * to which the node must react. A node that has never done so may ignore the end of a stream, and
 * is ready if the kernel shows that it accepts its connections. Listening is not enough: Gunicorn
 * listens long before its workers have loaded the application.
 */
import { clientsHost, type NodeId } from '../core/model/ids.ts';
import { roleAt } from '../core/model/roles.ts';
import { roleOf } from '../core/model/topology.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import { formatAddress } from '../network/links/addresses.ts';
import { tryEmptyConnection } from '../network/links/empty-connection.ts';
import { probeLink } from '../network/links/probe.ts';
import { UnansweredProbe } from '../core/host/start-error.ts';
import type { RunningNode } from './running-node.ts';

/** What a runtime can see of a node's client port. */
export interface PortView {
  /** Present if the controller reaches nodes through a forwarder, which accepts by itself. */
  readonly isListening?: ((node: NodeId) => Promise<boolean>) | undefined;
  /** The number of connections that the node has not accepted yet; 0 if that is unknown. */
  backlog(node: NodeId): Promise<number>;
}

type Deployment = Pick<ClusterSpec, 'system' | 'topology'>;
type CheckedNode = Pick<RunningNode, 'address' | 'state' | 'probe'>;

/** Rejects unless the node is ready. */
export type PortCheck = (node: NodeId, running: CheckedNode, timeoutMs: number) => Promise<void>;

/** The share of the timeout after which a node that has never reacted is looked up instead. */
const silenceShare = 0.25;

export function portCheck(deployment: Deployment, view: PortView): PortCheck {
  const reacting = new WeakSet<CheckedNode>();
  /** Remembered, because reading a container's backlog can take longer than the timeout. */
  const accepting = new WeakSet<CheckedNode>();

  async function acceptsSilently(node: NodeId, running: CheckedNode): Promise<boolean> {
    if (reacting.has(running) || (await running.state()) !== 'running') return false;
    if (!accepting.has(running) && (await view.backlog(node)) === 0) accepting.add(running);
    return accepting.has(running);
  }

  return async (node, running, timeoutMs) => {
    const { address } = running;
    const endpoint = formatAddress(address);
    const refusal = `the connection to ${endpoint} was refused`;
    if (running.probe) {
      if (await running.probe()) return;
      throw new UnansweredProbe(endpoint, 'silent');
    }
    if (getsHttp(deployment, node)) {
      const link = { from: clientsHost, to: node } as const;
      const probed = await probeLink(link, address, roleAt(deployment, node).probe, timeoutMs);
      if (probed.forward === 'open') return;
      if (probed.forward === 'silent') throw new UnansweredProbe(endpoint, 'silent');
      if (probed.unconnected) throw new Error(refusal);
      // The port has closed the connection, as it does if it uses TLS.
    }
    if ((await view.isListening?.(node)) === false) throw new Error(refusal);
    const waitMs = reacting.has(running) ? timeoutMs : timeoutMs * silenceShare;
    const reaction = await tryEmptyConnection(address, waitMs);
    if (reaction === 'refused') throw new Error(refusal);
    if (reaction === 'reacted') reacting.add(running);
    else if (!(await acceptsSilently(node, running)))
      throw new Error(`${endpoint} listens, but does not serve its connections`);
  };
}

const getsHttp = ({ system, topology }: Deployment, node: NodeId): boolean =>
  system.hasHttpClients === true && roleOf(topology, node)!.servesClients;
