import { expect, test } from 'vitest';
import { topologyOf } from '../../core/model/topology.ts';
import { targetsWholeRole } from './violations.ts';

test.for([
  [{ target: 'all', order: ['n2', 'n1', 'n3'] }, true],
  [{ target: 'all' }, true],
  [{ target: 'all', order: ['n2'] }, false],
  [{ target: 'one', order: ['n2', 'n1', 'n3'] }, false],
] as const)('whether %j is a crash of all nodes: %s', ([fault, expected]) => {
  expect(targetsWholeRole(fault, topologyOf({ nodes: 3 }))).toBe(expected);
});
