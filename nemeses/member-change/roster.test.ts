import { expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { topologyOf } from '../../src/core/model/topology.ts';
import type { MembershipDefinition } from '../../src/core/seams/membership.ts';
import type { Nodes } from '../../src/core/seams/runtime.ts';
import { VirtualClock } from '../../src/run/interpreter/virtual-clock.fixture.ts';
import { HeldExits } from '../../src/runtimes/held-exits.ts';
import { Roster } from './roster.ts';

const ids = topologyOf({ nodes: 3 }).nodes;
const [n1, n2, n3] = ids as [NodeId, NodeId, NodeId];

/** Three nodes that n1 leads. `log` has what was done to them. */
function group(overrides: Partial<MembershipDefinition> = {}) {
  const clock = new VirtualClock();
  const exits = new HeldExits();
  const members = new Set<string>(ids);
  const running = new Set<string>(ids);
  const log: string[] = [];
  const act = (what: string, set: Set<string>, how: 'add' | 'delete') => async (node: string) => {
    log.push(`${what} ${node}`);
    set[how](node);
  };
  const nodes = {
    ids,
    address: (host: NodeId) => ({ host, port: 1 }),
    state: async (node: NodeId) => (running.has(node) ? 'running' : 'dead'),
    status: async (node: NodeId) => ({ node, leader: n1, generation: 1 }),
    kill: act('kill', running, 'delete'),
    empty: act('empty', running, 'delete'),
    restart: act('start', running, 'add'),
    holdExits: (node: NodeId) => exits.hold(node, 'removal'),
  } as unknown as Nodes;
  const definition: MembershipDefinition = {
    list: () => [...members],
    remove: (_, { member }) => act('remove', members, 'delete')(member),
    add: (_, { member }) => act('add', members, 'add')(member),
    ...overrides,
  };
  const crash = { symptom: 'exit', casualty: 'process', explanation: [] } as const;
  const exit = (node: NodeId): void =>
    exits.reportOrHold(node, crash, () => log.push(`crash ${node}`));
  return { roster: new Roster(definition, { nodes, clock }, {}), clock, members, log, exit };
}

const refuse = (): Promise<never> => Promise.reject(new Error('no such route'));
const hang = (): Promise<never> => new Promise(() => {});

test.each([
  ['kept', 'remove n3, kill n3, start n3, add n3'],
  ['empty', 'remove n3, empty n3, add n3, start n3'],
] as const)('a removed node may exit, and returns with its disk %s', async (disk, expected) => {
  const { roster, clock, log, exit } = group({ disk });
  expect(await clock.until(roster.change('remove', n3, [n1, n2]))).toBe(true);
  exit(n3);
  expect(await clock.until(roster.restore())).toEqual([]);
  expect(log.join(', ')).toBe(expected);
  exit(n3);
  expect(log.at(-1)).toBe('crash n3');
});

test.each([
  ['throws', refuse],
  ['hangs', hang],
  ['does nothing', () => {}],
])('if remove %s, the node keeps its disk and its exit is a crash', async (_, remove) => {
  const { roster, clock, log, exit } = group({ disk: 'empty', remove });
  expect(await clock.until(roster.change('remove', n3, [n1, n2]))).toBe(false);
  exit(n3);
  expect(await clock.until(roster.restore())).toEqual([]);
  expect(log).toEqual(['crash n3']);
});

test('a removal that takes effect after its call has failed is undone', async () => {
  const { roster, clock, members } = group({ remove: refuse });
  expect(await clock.until(roster.requestRemoval(n1, n3))).toBe('refused');
  members.delete(n3);
  expect(await clock.until(roster.restore())).toEqual([]);
  expect(members).toContain(n3);
});

test('a removal that only the leader lists empties no disk', async () => {
  const list: MembershipDefinition['list'] = (_, { node }) => (node === n1 ? [n1, n2] : ids);
  const { roster, clock, log } = group({ disk: 'empty', list, remove: hang });
  expect(await clock.until(roster.requestRemoval(n1, n3))).toBe('listed');
  expect(await clock.until(roster.restore())).toHaveLength(1);
  expect(log).toEqual([]);
});

test('a member that cannot be added is reported once, with the error', async () => {
  const { roster, clock } = group({ add: refuse });
  await clock.until(roster.change('remove', n3, [n1, n2]));
  expect(await clock.until(roster.restore())).toEqual([
    'n3 could not be made a member again: membership.add failed at n1: no such route',
  ]);
  expect(await clock.until(roster.restore())).toEqual([]);
});

test('a list of other names is an error of the function', async () => {
  const { roster, clock } = group({ list: () => ['n1:7000'] });
  expect(await clock.until(roster.calls.list(n1))).toBeUndefined();
  expect(roster.calls.errors.list).toContain('not a list of names such as n1');
});
