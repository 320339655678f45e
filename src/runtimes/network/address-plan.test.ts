import { describe, expect, test } from 'vitest';
import { namedPeers } from '../../../test/support/named-peers.ts';
import { withRole } from '../../../test/support/sole-role.ts';
import { clientsHost, linkName, nodeIds, type NodeId } from '../../core/model/ids.ts';
import type { ServerPorts } from '../../core/seams/role.ts';
import type { Address } from '../../core/seams/system.ts';
import { topologyOf, type Topology } from '../../core/model/topology.ts';
import { loopbackPerNode, portsOfOneHost, type AddressPlan } from './address-plan.ts';

const nodes = nodeIds(3);
const [n1, n2] = nodes as [NodeId, NodeId];
const links = topologyOf({ nodes: nodes.length }).links;
const everywhere = (places: AddressPlan) => [
  places.toxiproxy,
  ...nodes.map((node) => places.node(node)),
  ...links.map((link) => places.link(link)),
];
const text = ({ host, port }: Address) => `${host}:${port}`;

const placesOf = (topology: Topology, ports: ServerPorts) =>
  loopbackPerNode({ topology, system: withRole(namedPeers, { ports }) });

describe('addresses on one host', () => {
  test('differ by port, and each link is one way to its receiver', async () => {
    const places = await portsOfOneHost(topologyOf({ nodes: nodes.length }));
    const all = everywhere(places);
    expect(new Set(all.map(({ host }) => host)).size).toBe(1);
    expect(new Set(all.map(text)).size).toBe(1 + 3 + 9);
    for (const link of links) {
      const ways = places.proxyAddresses(link).map(({ listen, upstream }) => [listen, upstream]);
      expect(ways.map((way) => way.map(text))).toEqual([
        [text(places.link(link)), text(places.node(link.to))],
      ]);
    }
  });
});

describe.runIf(process.platform === 'linux')('addresses with a host for each node', () => {
  const ports = { client: 2379, peers: [2380, 2381] };

  test('differ by host: a server keeps its ports, and a link has those of its receiver', async () => {
    const places = await placesOf(topologyOf({ nodes: nodes.length }), ports);
    const hosts = everywhere(places);
    expect(new Set(hosts.map(({ host }) => host)).size).toBe(1 + 3 + 9);
    expect(places.node(n1).port).toBe(2379);
    expect(places.link({ from: n1, to: n2 }).port).toBe(2380);
    expect(places.link({ from: clientsHost, to: n2 }).port).toBe(2379);
  });

  test('forward all peer ports for peers, and only the client port for clients', async () => {
    const places = await placesOf(topologyOf({ nodes: nodes.length }), ports);
    const proxyAddresses = (from: NodeId | typeof clientsHost) =>
      places
        .proxyAddresses({ from, to: n2 })
        .map(({ listen, upstream }) => [text(listen), text(upstream)]);
    const link = places.link({ from: n1, to: n2 }).host;
    const clients = places.link({ from: clientsHost, to: n2 }).host;
    const node = places.node(n2).host;
    expect(proxyAddresses(n1)).toEqual([
      [`${link}:2380`, `${node}:2380`],
      [`${link}:2381`, `${node}:2381`],
    ]);
    expect(proxyAddresses(clientsHost)).toEqual([[`${clients}:2379`, `${node}:2379`]]);
  });

  test('forward all named ports for clients', async () => {
    const others = { sentinel: 2400, metrics: 2401 };
    const places = await placesOf(topologyOf({ nodes: nodes.length }), { ...ports, others });
    const at = (host: string) => ({
      host,
      port: 2379,
      others: { sentinel: { host, port: 2400 }, metrics: { host, port: 2401 } },
    });
    const link = places.link({ from: clientsHost, to: n2 }).host;
    expect(places.client(n2)).toEqual(at(link));
    expect(places.node(n2)).toEqual(at(places.node(n2).host));
    const ways = places.proxyAddresses({ from: clientsHost, to: n2 });
    expect(ways.map(({ listen }) => text(listen))).toEqual([
      `${link}:2379`,
      `${link}:2400`,
      `${link}:2401`,
    ]);
    expect(places.proxyAddresses({ from: n1, to: n2 })).toHaveLength(2);
  });

  test('give every link the address of its first proxy', async () => {
    const places = await placesOf(topologyOf({ nodes: nodes.length }), ports);
    const first = links.map((link) => [linkName(link), places.proxyAddresses(link)[0]!.listen]);
    expect(first).toEqual(links.map((link) => [linkName(link), places.link(link)]));
  });

  test('of a single node need no peer port', async () => {
    const places = await placesOf(topologyOf({ nodes: 1 }), {
      client: 2379,
      peers: [],
    });
    expect(places.proxyAddresses({ from: clientsHost, to: n1 })).toHaveLength(1);
  });
});
