import { expect, test } from 'vitest';
import { clusterCatalogue } from '../cluster/catalogue.ts';
import { mayStopAtLines } from './log-points.ts';
import { etcdSystem } from './system.fixture.ts';

const etcd = etcdSystem();

test.each([
  [undefined, true],
  ['calm,pause:all,power-loss:all', false],
  ['pause:all,after-line:saved-snapshot', true],
  ['hold-line:saved-snapshot', true],
  ['crash-images:load', true],
  ['first-start', true],
])('with the steps %s, a node may be stopped at a line: %s', (only, expected) => {
  const sweep = { ...etcd.resolved.sweep!, only: only?.split(',') };
  const system = { ...etcd, resolved: { ...etcd.resolved, sweep } };
  expect(mayStopAtLines(clusterCatalogue, system)).toBe(expected);
});
