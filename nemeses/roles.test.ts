import { expect, test } from 'vitest';
import { linkName } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { faultNodes, topologyOf } from '../src/core/model/topology.ts';
import { role } from '../test/support/shop-roles.ts';
import { faultableLinks } from './roles.ts';

test.each([
  [{ faults: false }, []],
  [{ faults: false, linkFaults: true }, ['api→mock']],
] as const)('of a role with %j, faults strike no node and the links %j', (fields, expected) => {
  const roles = [role('api', { servesClients: true }), role('mock', fields)];
  const topology = topologyOf({ nodes: 1, roles });
  const links = faultableLinks({ topology, links: { all: topology.links } } as Cluster);
  expect(links.map(linkName).filter((name) => name.includes('mock'))).toEqual(expected);
  expect(faultNodes(topology)).toEqual(['api']);
});
