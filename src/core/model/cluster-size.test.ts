import { expect, test } from 'vitest';
import { role, shopRoles } from '../../../test/support/shop-roles.ts';
import { describeClients, describeCluster, followsNodes, nodeCount } from './cluster-size.ts';

test('a cluster is described by its roles without jobs, or else by its number of nodes', () => {
  expect(describeCluster({ nodes: 5, roles: shopRoles })).toBe('db, payments, 3 api, worker');
  expect(nodeCount({ nodes: 5, roles: shopRoles })).toBe(6);
  expect(describeCluster({ nodes: 5 })).toBe('5 nodes');
  expect(describeCluster({ nodes: 1 })).toBe('1 node');
});

test('--nodes changes a cluster unless all its roles have a fixed count', () => {
  expect(followsNodes({ nodes: 5 })).toBe(true);
  expect(followsNodes({ nodes: 5, roles: [role('api', { count: 'nodes' })] })).toBe(true);
  expect(followsNodes({ nodes: 5, roles: shopRoles })).toBe(false);
});

test('one client is named in the singular', () => {
  expect(describeClients({ concurrency: 1 })).toBe('1 client');
  expect(describeClients({ concurrency: 5 })).toBe('5 clients');
});
