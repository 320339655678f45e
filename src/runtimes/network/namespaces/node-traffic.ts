/** Reads from the nodes' firewalls whom they have contacted; see `nodeRules`. */
import type { NodeId } from '../../../core/model/ids.ts';
import { TrafficLog } from '../../../core/model/traffic-log.ts';
import type { SeenTraffic, TransportProtocol } from '../../../core/seams/traffic.ts';
import type { Network } from './network.ts';
import { readFirewallSets } from './set-elements.ts';

export interface NodeTraffic {
  all(): Promise<readonly SeenTraffic[]>;
  hasContacted(from: NodeId, to: NodeId, protocols: readonly TransportProtocol[]): Promise<boolean>;
}

/** By their number in the IP header. */
const protocolNames: Readonly<Record<string, TransportProtocol>> = { 6: 'tcp', 17: 'udp' };

export function nodeTrafficIn({ namespaces, addresses }: Network): NodeTraffic {
  const nodes = [...namespaces.nodes.keys()];
  const log = new TrafficLog();
  const nodeAt = new Map<unknown, NodeId>(nodes.map((node) => [addresses.of(node), node]));

  async function read(from: NodeId): Promise<void> {
    const elementsOf = await readFirewallSets(namespaces.nodes.get(from)!, 'inet');
    const elements = [...elementsOf('contacted_ports'), ...elementsOf('contacted')];
    for (const { key } of elements) {
      const [address, protocolNumber, port] = key;
      const to = nodeAt.get(address);
      const protocol = protocolNames[protocolNumber!];
      if (to === undefined || protocol === undefined) continue;
      if (port !== undefined || !log.has(from, to, protocol))
        log.add(from, to, protocol, Number(port ?? 0));
    }
  }

  return {
    async all() {
      await Promise.all(nodes.map(read));
      return log.between(nodes);
    },
    async hasContacted(from, to, protocols) {
      const isLogged = (): boolean => protocols.some((protocol) => log.has(from, to, protocol));
      if (!isLogged()) await read(from);
      return isLogged();
    },
  };
}
