import { describe, expect, test } from 'vitest';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { serviceNodes, topologyOf } from '../../src/core/model/topology.ts';
import { shopRoles, shopRolesWithEtcd } from '../../test/support/shop-roles.ts';
import { type Event, phase } from './events.fixture.ts';
import { failoverNotes } from './failover.ts';
import { stallsIn } from './stalls.ts';
import { workingSet } from './working-set.ts';

describe('the nodes that could serve', () => {
  const roles = topologyOf({ nodes: 5, roles: shopRolesWithEtcd }).roles.filter(({ job }) => !job);
  const without = (...touched: string[]) => {
    const found = workingSet(roles, [{ touched: new Set(touched) }]);
    return found && roles.flatMap(({ nodes }) => nodes.filter((node) => !found.includes(node)));
  };

  test('need one instance, which reaches the database', () => {
    expect(without('api-1', 'api-2→db')).toEqual(['api-1', 'api-2']);
    expect(without('api-1', 'api-2→db', 'clients→api-3')).toBeUndefined();
  });

  test('need every node without peers behind the service, and its links', () => {
    expect(without()).toEqual([]);
    expect(without('db')).toBeUndefined();
    expect(without('worker→db')).toBeUndefined();
  });

  test('need a majority of instances that can reach each other, and all such nodes behind them', () => {
    const nodes = ['a', 'b', 'c'];
    const found = (servesClients: boolean, ...touched: string[]) =>
      workingSet([{ nodes, hasPeers: true, servesClients }], [{ touched: new Set(touched) }]);
    expect(found(true, 'a')).toEqual(['b', 'c']);
    expect(found(true, 'a', 'b')).toBeUndefined();
    expect(found(false, 'a')).toBeUndefined();
  });

  test('need a majority of each replicated role', () => {
    expect(without('etcd-1')).toEqual(['etcd-1']);
    expect(without('etcd-1', 'etcd-2→etcd-3')).toBeUndefined();
  });
});

const kill = (role: string, node: string, [from, to]: readonly [number, number]): Event[] => {
  const value = { target: 'one', role, order: [node] };
  const evidence = { leader: node, after: { [node]: 'dead' } };
  const process = 'nemesis:kill';
  return [
    { process, second: from, type: 'invoke', f: 'start', value },
    { process, second: from, type: 'ok', f: 'start', value: { ...value, evidence } },
    { process, second: to, type: 'invoke', f: 'stop', value: null },
    { process, second: to, type: 'ok', f: 'stop', value: null },
  ];
};

const entriesOf = (events: readonly Event[]): Entry[] =>
  events
    .toSorted((a, b) => a.second - b.second)
    .map(({ second, ...entry }, index) => Object.assign(entry, { index, timeNs: second * 1e9 }));

describe('a service whose operations all time out from second 10 to 20', () => {
  const topology = topologyOf({ nodes: 5, roles: shopRoles });
  const operations = Array.from({ length: 30 }, (_, second) =>
    [1, 2, 3].flatMap((process): Event[] => {
      const call = { process, f: 'read', value: 1, node: `api-${process}` as NodeId };
      const isOut = second >= 10 && second < 20;
      const end = isOut ? ({ type: 'info', error: 'timeout' } as const) : ({ type: 'ok' } as const);
      return [
        { ...call, second, type: 'invoke' },
        { ...call, second: second + 0.5, ...end },
      ];
    }),
  ).flat();
  const stalls = (faults: readonly Event[]) => {
    const load = phase(0, 'load', { stallSecondsMax: 5, roles: topology.roles });
    const entries = entriesOf([load, ...operations, ...faults, phase(30, 'heal')]);
    const { findings } = stallsIn(marksIn({ entries }), { entries }, serviceNodes(topology))!;
    return findings.map(({ summary }) => summary);
  };

  test('has not stalled if its only database was down meanwhile', () => {
    expect(stalls(kill('db', 'db', [10, 20]))).toEqual([]);
  });

  test('has stalled if the database was back after a second', () => {
    expect(stalls(kill('db', 'db', [10, 11]))).toEqual([
      'no operation succeeded for 9.5 s, though db payments api-1 api-2 api-3 worker were up and connected; the system promises 5 s',
    ]);
  });

  test('has stalled if only one instance was down', () => {
    expect(stalls(kill('api', 'api-2', [10, 20]))).toEqual([
      expect.stringContaining(
        'db payments api-1 api-3 worker were up and connected (under kill api-2)',
      ),
    ]);
  });
});

describe('a leader that is the same after it was down', () => {
  const topology = topologyOf({ nodes: 5, roles: shopRolesWithEtcd });
  const notes = (role: string, leader: string) =>
    failoverNotes(
      entriesOf([
        phase(0, 'load', { roles: topology.roles }),
        ...kill(role, leader, [1, 9]),
        phase(20, 'final-reads', { leader }),
      ]),
      serviceNodes(topology),
    );

  test('gets a note if it has peers, and none if it is the only database', () => {
    expect(notes('etcd', 'etcd-1')).toMatchObject([{ type: 'no-failover' }]);
    expect(notes('db', 'db')).toEqual([]);
  });
});
