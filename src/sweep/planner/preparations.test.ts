import { expect, test } from 'vitest';
import { clusterCatalogue } from '../cluster/catalogue.ts';
import { mayStopAtLines, usesServedDisks } from './preparations.ts';
import { etcdSystem } from './system.fixture.ts';
import type { SweptSystem } from './system.ts';

const etcd = etcdSystem();

function etcdWith(only: string | undefined): SweptSystem {
  const sweep = { ...etcd.resolved.sweep!, only: only?.split(',') };
  return { ...etcd, resolved: { ...etcd.resolved, sweep } };
}

test.each([
  [undefined, true],
  ['calm,pause:all,power-loss:all', false],
  ['pause:all,after-line:saved-snapshot', true],
  ['hold-line:saved-snapshot', true],
  ['crash-images:load', true],
  ['first-start', true],
])('with the steps %s, a node may be stopped at a line: %s', (only, expected) => {
  expect(mayStopAtLines(clusterCatalogue, etcdWith(only))).toBe(expected);
});

test.each([
  [undefined, true],
  ['calm,pause:all,partition:leader-alone,clock-ahead:leader', false],
  ['pause:all,power-loss:all', true],
  ['kill:leader', true],
  ['restart:all', true],
  ['first-start', true],
])('with the steps %s, the nodes run on served disks: %s', (only, expected) => {
  expect(usesServedDisks(clusterCatalogue, etcdWith(only))).toBe(expected);
});
