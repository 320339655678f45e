import { expect, test } from 'vitest';
import { linkName } from './ids.ts';
import {
  clientNodes,
  faultNodes,
  hostPairsOf,
  type PlannedRole,
  serviceNodes,
  topologyOf,
} from './topology.ts';

const role = (name: string, changes: Partial<PlannedRole> = {}): PlannedRole => ({
  name,
  count: 1,
  listens: true,
  hasPeers: true,
  servesClients: false,
  faults: true,
  job: false,
  ...changes,
});

test('without roles, n1 … nN have a link each way, and one from the clients', () => {
  const { nodes, links } = topologyOf({ nodes: 2 });
  expect(nodes).toEqual(['n1', 'n2']);
  expect(links.map(linkName)).toEqual(['n1→n2', 'n2→n1', 'clients→n1', 'clients→n2']);
});

test('nodes are named after their role, or by their list', () => {
  const roles = [
    role('db'),
    role('api', { count: 2 }),
    role('store', { count: 'nodes' }),
    role('etcd', { count: ['a', 'b'] }),
  ];
  expect(topologyOf({ nodes: 1, roles }).nodes.join(' ')).toBe('db api-1 api-2 store-1 a b');
});

test('no link leads to a worker, or between nodes of a role without peers', () => {
  const roles = [role('api', { count: 2, hasPeers: false }), role('worker', { listens: false })];
  const { links } = topologyOf({ nodes: 1, roles });
  expect(links.map(linkName).join(' ')).toBe(
    'worker→api-1 worker→api-2 clients→api-1 clients→api-2',
  );
  expect(hostPairsOf(links).map(linkName)).toContain('api-1→worker');
});

test('jobs are not part of the load, and roles without faults are not targeted', () => {
  const roles = [
    role('migrate', { job: true, listens: false }),
    role('db', { faults: false }),
    role('api', { servesClients: true }),
  ];
  const topology = topologyOf({ nodes: 1, roles });
  expect(serviceNodes(topology)).toEqual(['db', 'api']);
  expect(faultNodes(topology)).toEqual(['api']);
  expect(clientNodes(topology)).toEqual(['api']);
});
