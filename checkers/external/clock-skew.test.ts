import { expect, test } from 'vitest';
import { serviceNodes, topologyOf } from '../../src/core/model/topology.ts';
import { shopRolesWithEtcd } from '../../test/support/shop-roles.ts';
import { inputOf } from '../input.fixture.ts';
import { clocksSkewedTogether } from './clock-skew.ts';

const topology = topologyOf({ nodes: 5, roles: shopRolesWithEtcd });

function wrongTogether(...nodes: string[]) {
  const start = { process: 'nemesis:clock', f: 'start', value: { offsetMs: 500 } } as const;
  const evidence = { after: Object.fromEntries(nodes.map((node) => [node, {}])) };
  const { history } = inputOf([
    { process: 'phase', type: 'info', f: 'load', value: { roles: topology.roles } },
    { ...start, type: 'invoke' },
    { ...start, type: 'ok', value: { evidence } },
  ]);
  return clocksSkewedTogether(history, serviceNodes(topology), 100);
}

test('a majority of correct clocks is counted within each role', () => {
  expect(wrongTogether('etcd-1', 'etcd-2')).toEqual(['etcd-1', 'etcd-2']);
  expect(wrongTogether('etcd-1', 'api-1')).toBeUndefined();
});
