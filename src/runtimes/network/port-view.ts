/** Reads the state of the client ports of nodes from this host's kernel. */
import type { NodeId } from '../../core/model/ids.ts';
import { type Deployment, roleAt } from '../../core/model/roles.ts';
import type { AddressPlan } from './address-plan.ts';
import type { Network } from './namespaces/network.ts';
import type { PortView } from '../port-check.ts';
import { backlogAt, tcpTablesOf } from '../tcp-table.ts';

export function portViewOf(
  deployment: Deployment,
  addressPlan: AddressPlan,
  network: Network | undefined,
): PortView {
  if (network === undefined)
    return { backlog: async (node) => backlogAt(tcpTablesOf(process.pid), addressPlan.node(node)) };
  const { gateway, namespaces } = network;
  const portOf = (node: NodeId): number => roleAt(deployment, node).ports!.client;
  return {
    isListening: gateway && ((node) => gateway.isListening(node, portOf(node))),
    backlog: async (node) =>
      backlogAt(tcpTablesOf(namespaces.nodes.get(node)!), { port: portOf(node) }),
  };
}
