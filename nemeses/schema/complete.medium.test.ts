import { describe, expect, test } from 'vitest';
import { faultNodes, type Topology, topologyOf } from '../../src/core/model/topology.ts';
import { seededRandom } from '../../src/core/random.ts';
import type { Nemesis } from '../../src/core/seams/nemesis.ts';
import { role } from '../../test/support/shop-roles.ts';
import { firstFaults } from '../drawn.fixture.ts';
import { nemeses, type NemesisName } from '../registry.ts';
import { completeFault } from './complete.ts';

const plain = topologyOf({ nodes: 3 });
const withRoles = topologyOf({
  nodes: 3,
  roles: [
    role('api', { count: 2, servesClients: true, upgradable: true }),
    role('db', { count: 3, hasPeers: true, replicated: true }),
  ],
});
const seeds = [1, 2, 3, 4, 5];

const layoutOf = (topology: Topology) => ({
  nodes: faultNodes(topology),
  ...(topology === withRoles && { topology }),
});
const namesOf = (topology: Topology) => ({ ...topology, hasRoles: topology === withRoles });

const complete = (family: NemesisName, given: unknown, topology = plain, seed = 1, options = {}) =>
  completeFault(nemeses[family], given, namesOf(topology), () => ({
    ...layoutOf(topology),
    random: seededRandom(seed),
    stability: { faultSeconds: [1, 1], calmSeconds: [1, 1] },
    options,
    leaderFirst: false,
  }));

const rareOptions = {
  'kill.disk': 'empty',
  'power-loss.state': 'torn',
  'disk-damage.mode': 'truncate',
  'disk-damage.files': '*.wal',
  'disk-damage.lasting': 'true',
  'crash-point.at': 'after-rename:snap/*.tmp',
  'crash-point.crash': 'kill',
  'hung-call.at': 'sync:wal',
  'restart.grace': '0',
  'failpoint.name': 'a,b',
};

describe.each(Object.keys(nemeses) as NemesisName[])('%s', (family) => {
  const nemesis: Nemesis = nemeses[family];

  test('accepts every fault of its generator unchanged', () => {
    for (const topology of [plain, withRoles])
      for (const options of [{}, rareOptions]) {
        const layout = { ...layoutOf(topology), isReal: true };
        for (const fault of firstFaults(nemesis, 1, options, true, layout))
          expect(JSON.stringify(complete(family, fault, topology))).toBe(JSON.stringify(fault));
      }
  });

  test("without fields, is its generator's first fault", () => {
    const layout = layoutOf(withRoles);
    // The longest lease follows the length of a fault, which differs in the fixture.
    const lease = family === 'expired-lease' && { leaseMsMax: 1000 };
    const [first] = firstFaults(nemesis, 1, {}, false, layout) as object[];
    expect(JSON.stringify(complete(family, undefined, withRoles))).toBe(
      JSON.stringify({ ...first, ...lease }),
    );
  });
});

test.each<[NemesisName, unknown, string]>([
  ['kill', { disk: 'emptied' }, 'disk of kill cannot be "emptied"'],
  ['kill', { disc: 'empty' }, 'disc is not a field of kill'],
  ['kill', { constructor: 1 }, 'constructor is not a field of kill'],
  ['kill', { role: 'db' }, 'role of kill cannot be "db"'],
  ['kill', { order: 'n1' }, 'order of kill cannot be "n1"'],
  ['kill', 'leader', 'the fields of kill are "leader", not an object'],
  ['partition', { groups: [['n1'], ['n9']] }, 'groups.1.0 of partition cannot be "n9"'],
  ['partition', { shape: 'one', groups: [] }, 'groups of partition cannot be combined with shape'],
  ['partition', { shape: 'role-alone' }, 'shape of partition cannot be "role-alone"'],
  ['partition', { shape: 'chosen-links' }, 'partition also needs wiring'],
  ['clock', { mode: 'drift', offsetMs: 5 }, 'offsetMs of clock cannot be combined with mode'],
  ['lost-reply', { share: 20 }, 'share of lost-reply cannot be 20'],
  ['crash-point', { at: 'sync' }, 'at of crash-point cannot be "sync"'],
  ['crash-point', { state: { name: 'torn', wait: 1 } }, 'state.wait is not a field'],
])('%s refuses %j', (family, given, message) => {
  expect(() => complete(family, given)).toThrow(
    expect.objectContaining({ code: 'usage', message: expect.stringContaining(message) }),
  );
});

const nodesOf = (name: string): unknown =>
  expect.arrayContaining([...withRoles.roles.find((each) => each.name === name)!.nodes]);

test.each<[NemesisName, object, object]>([
  ['kill', { target: 'leader' }, { role: 'db', order: nodesOf('db') }],
  ['kill', { role: 'api' }, { order: nodesOf('api') }],
  ['kill', { order: ['db-2'] }, { target: 'all', role: 'db' }],
  ['kill', { disk: 'empty' }, { target: 'one', role: 'db' }],
  ['partition', { shape: 'halves' }, { role: 'db', mode: expect.any(String) }],
  ['partition', { groups: [['api-1'], ['db-1']] }, { order: ['api-1', 'db-1'] }],
  ['partition', { groups: [['clients'], ['api-1']] }, { order: ['api-1'] }],
  ['slow-link', { latencyMs: 1 }, { kind: 'delay', jitterMs: 0 }],
  ['clock', { rate: 2 }, { mode: 'drift' }],
])('%s completes %j with fields that suit it', (family, given, drawn) => {
  for (const seed of seeds)
    expect(complete(family, given, withRoles, seed)).toMatchObject({ ...given, ...drawn });
});

test('no fallback replaces a given target', () => {
  for (const seed of seeds)
    expect(complete('power-loss', { target: 'leader' }, withRoles, seed)).not.toHaveProperty(
      'fallbacks',
    );
});

test("the run's options decide only the missing fields", () => {
  const options = { 'clock.mode': 'offset' };
  expect(complete('clock', { target: 'all' }, plain, 1, options)['mode']).toBe('offset');
  expect(complete('clock', { mode: 'drift' }, plain, 1, options)).toHaveProperty('rate');
});

test('the value of a completed start is accepted without its results', () => {
  const fault = { target: 'one', order: ['n1'] };
  expect(complete('kill', { ...fault, evidence: {}, effect: 'pending' })).toEqual(fault);
});
