import { expect, test } from 'vitest';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { builtIn } from '../../run/plan/definitions.ts';
import { makePlan, resolvePlan } from '../../run/plan/plan.ts';
import { stepNameOf } from './names.ts';
import { plannedSteps, type SweptCluster } from './plan-steps.ts';

/** Plans a sweep of etcd in containers, which can be planned on any host. */
function planned(settings: object = {}, cluster: Partial<SweptCluster> = {}) {
  const defaults = { system: 'etcd', runtime: 'docker', nodes: 3, nemesis: ['sweep'], seed: '1' };
  const plan = makePlan(
    settingsFromConfig(configSchema.parse({ ...defaults, ...settings })),
    builtIn,
  );
  const { steps, notTried } = plannedSteps({
    plan,
    resolved: resolvePlan(plan, builtIn),
    topology: topologyOf(plan),
    unavailable: {},
    hasLeader: () => true,
    ...cluster,
  });
  return { ids: steps.map((step) => stepNameOf(step, plan).id), notTried };
}

test('a cluster gets crashes, partitions, a catch-up and its maintenance, each once', () => {
  const { ids, notTried } = planned();
  expect(ids).toEqual(
    expect.arrayContaining([
      'kill:leader',
      'power-loss:majority',
      'slow-power-loss:all',
      'kill-again:follower',
      'partition:deaf-leader',
      'catch-up+kill:follower',
      'defragment+kill',
      'defragment+catch-up',
    ]),
  );
  expect(new Set(ids).size).toBe(ids.length);
  expect(notTried).toMatchObject([
    { fault: 'double-lag, missed-elections', why: 'it needs 5 nodes' },
    { fault: 'kill+read+power-loss' },
    { fault: 'member-change' },
    { fault: 'empty-disk, flipped-bit, truncated-file, removed-file' },
  ]);
});

test.each([
  [{}, ['flipped-bit:each-file']],
  [{ 'sweep.depth': 'all' }, ['flipped-bit:each-file', 'removed-file:each-file']],
  [{ 'sweep.only': 'removed-file:wal/*.wal' }, ['removed-file:wal/*.wal']],
  [{ 'sweep.skip': 'kill:follower,flipped-bit:db' }, []],
])('only the damage that a system survives is planned, with %j', (option, expected) => {
  const { ids } = planned({ option: { 'sweep.survives': 'flipped-bit,removed-file', ...option } });
  expect(ids.filter((id) => /-(bit|file):|empty-disk/.test(id))).toEqual(expected);
});

test('damage that is not declared, or unknown, is a usage error', () => {
  expect(() => planned({ option: { 'sweep.only': 'flipped-bit:db' } })).toThrow('add survives');
  expect(() => planned({ option: { 'sweep.survives': 'fire' } })).toThrow('sweep.survives');
});

test('a single node has no leader, follower or partition to test', () => {
  expect(planned({ nodes: 1 }).ids.join()).not.toMatch(
    /leader|follower|partition|replace|catch-up/,
  );
});

test('the steps that cannot run are listed once for each reason', () => {
  const unavailable = { 'clocks.offset': 'no ptrace' };
  const { ids, notTried } = planned(
    { option: { 'sweep.skip': 'pause' } },
    { unavailable, hasLeader: () => false },
  );
  expect(ids.join()).not.toMatch(/clock|pause|:leader/);
  expect(notTried.map(({ why }) => why).toSorted()).toEqual([
    expect.stringContaining('add survives'),
    expect.stringContaining('--depth all'),
    'no node names a leader',
    'no ptrace',
    'sweep.skip leaves it out',
  ]);
});

test('skipping a crash skips every step that includes it', () => {
  const { ids } = planned({ option: { 'sweep.skip': 'kill:all,kill:majority' } });
  expect(ids.filter((id) => id.includes('kill'))).toEqual([
    'kill:leader',
    'kill:follower',
    'slow-kill:leader',
    'kill-again:follower',
    'catch-up+kill:follower',
  ]);
  const option = { 'sweep.skip': 'power-loss', 'sweep.only': 'before-sync:log' };
  expect(() => planned({ option })).toThrow('cannot run');
});

const nameStepsIn = (ids: readonly string[]): string[] =>
  ids.filter((id) => /name|address/.test(id));

test.each([
  ['kill:majority', ['new-address:follower']],
  ['kill:follower', ['unresolved-name:minority']],
  ['partition', ['unresolved-name:minority']],
  ['new-address', ['unresolved-name:minority']],
  ['kill', []],
])('skipping %s leaves these steps of names: %j', (skip, left) => {
  expect(nameStepsIn(planned({ option: { 'sweep.skip': skip } }).ids)).toEqual(left);
});

test.each([
  ['n1 n2 n3', false, 2, undefined],
  ['n1 n2 n3', true, 1, 'n3 reaches n1 without looking up its name'],
  ['n1', false, 0, 'only n1 is addressed by its name'],
  ['', true, 0, 'no node looked up the name of a peer'],
])('look-ups of "%s", with gossip %s, allow %i steps of names', (named, gossips, count, why) => {
  const callersOf: SweptCluster['callersOf'] = (node) => {
    const [first, second] = topologyOf({ nodes: 3 }).nodes.filter((each) => each !== node);
    return { byName: named.includes(node) ? [first!] : [], byAddress: gossips ? [second!] : [] };
  };
  const { ids, notTried } = planned({}, { callersOf });
  expect(nameStepsIn(ids)).toHaveLength(count);
  expect(notTried.find(({ id }) => nameStepsIn([id]).length > 0)?.why).toBe(why);
});

test('a crash point can be named before the sweep has seen it', () => {
  const id = 'defragment+after-rename:member/snap/db.tmp.*';
  expect(planned({ option: { 'sweep.only': id } }).ids).toEqual([id]);
});

test.each([
  [{ option: { 'sweep.only': 'kill:leadre' } }, '"kill:leadre" is not a step'],
  [{ option: { 'sweep.only': 'kill:all+after-sync:log' } }, 'is not a step'],
  [{ option: { 'sweep.only': 'pause:all', 'sweep.skip': 'pause' } }, 'cannot run'],
  [{ option: { 'sweep.skip': 'clocks' } }, 'neither a step nor a fault'],
  [{ nemesis: ['compact'], system: 'replicated-log' }, 'is for the system etcd'],
  [{ nemesis: ['replace-member', 'kill'] }, 'cannot be combined with others'],
])('rejects %j', (settings, message) => {
  expect(() => planned(settings)).toThrow(message);
});

test('a mistyped step gets the nearest one as its hint, and not all', () => {
  const mistyped = () => planned({ option: { 'sweep.only': 'kill:leadre' } });
  expect(mistyped).toThrow(expect.objectContaining({ hint: 'did you mean kill:leader?' }));
});

test('a scenario is left out with a fault that it uses, or without generations', () => {
  const { ids } = planned({ option: { 'sweep.skip': 'kill:majority,pause:leader' } });
  expect(ids).toContain('old-entry:leader');
  expect(ids).not.toContain('voter-restart:leader');
  expect(ids).not.toContain('stale-lease:leader');
  expect(planned({}, { hasGenerations: () => false }).notTried).toContainEqual(
    expect.objectContaining({
      fault: 'old-entry, late-votes, voter-restart',
      why: '`status` reports no `generation`',
    }),
  );
});
