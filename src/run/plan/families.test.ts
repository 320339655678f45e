import { expect, test } from 'vitest';
import { etcd } from '../../../nodes/etcd/system.ts';
import { shopRoles, shopRolesWithEtcd } from '../../../test/support/shop-roles.ts';
import { familiesOf } from './families.ts';

test('all faults of a server are those that any host and any server allow', () => {
  const families = familiesOf('process', 'server', etcd);
  expect(families).toContain('partition');
  expect(families).not.toContain('clock');
  expect(families).not.toContain('power-loss');
  expect(familiesOf('process', 'program')).toContain('clock');
  expect(familiesOf('sim', 'server')).toContain('power-loss');
});

test('succession is among the faults of a system with roles only if one is replicated', () => {
  const of = (plannedRoles: typeof shopRoles) =>
    familiesOf('sim', 'server', { ...etcd, plannedRoles });
  expect(of(shopRolesWithEtcd)).toContain('succession');
  expect(of(shopRoles)).not.toContain('succession');
});
