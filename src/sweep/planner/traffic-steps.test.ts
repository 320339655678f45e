import { expect, test } from 'vitest';
import type { Link } from '../../core/model/ids.ts';
import { withTraffic } from '../../core/model/seen-traffic.ts';
import { parseStepId, printStepId } from '../../core/model/step-id.ts';
import { topologyOf, type PlannedRole } from '../../core/model/topology.ts';
import { clusterCatalogue } from '../cluster/catalogue.ts';
import { allSteps } from './plan-steps.ts';
import { isSkipped } from './skip.ts';
import { etcdSystem, systemOfRoles } from './system.fixture.ts';

const ordinary = { listens: true, hasPeers: true, servesClients: false, faults: true, job: false };
const serving = { servesClients: true };

const role = (name: string, count: number, fields: Partial<PlannedRole> = {}): PlannedRole => ({
  ...ordinary,
  name,
  count,
  ...fields,
});

/** `traffic` is like `api-1>db api-2>db`. */
function planned(roles: PlannedRole[], traffic: string, skip: string[] = []) {
  const topology = topologyOf({ nodes: 3, roles });
  const used = topology.links.filter(({ from, to }: Link) =>
    traffic.split(' ').includes(`${from}>${to}`),
  );
  const seen = withTraffic(topology.roles, used).filter(({ faults }) => faults);
  const system = { ...systemOfRoles(roles, skip), used };
  const steps = allSteps(clusterCatalogue, system);
  const ids = steps.filter((step) => !isSkipped(step, system)).map((step) => step.name.id);
  const backing = Object.fromEntries(seen.map((each) => [each.name, each.traffic?.backing]));
  return {
    steps,
    ids,
    backing,
    cuts: ids.filter((id) => id.startsWith('partition') && !id.endsWith(':clients')),
  };
}

test('nodes that talk to each other get the steps of a quorum, and others do not', () => {
  const roles = [role('node', 3, serving)];
  expect(planned(roles, 'node-1>node-2').ids).toContain('pause:node:majority');
  expect(planned(roles, '').ids).not.toContain('pause:node:majority');
});

test('nodes that talk only to a coordinator are cut from it, and not from each other', () => {
  const roles = [
    role('lock', 1, { faults: false, linkFaults: true }),
    role('node', 3, { ...serving, replicated: true }),
  ];
  const { cuts, backing } = planned(roles, 'node-1>lock');
  expect(cuts).toEqual([
    'partition:node:leader-alone',
    'partition:node:one',
    'partition:node:one-from-lock',
    'partition:node:all-from-lock',
  ]);
  expect(backing).toEqual({ node: ['lock'] });
});

test('no cut involves a role without traffic, or one that allows no faults', () => {
  const roles = [role('api', 1, serving), role('idle', 1), role('mock', 1, { faults: false })];
  expect(planned(roles, 'api>mock').cuts).toEqual([]);
});

test('an isolated leader loses its monitor and its coordinator, and keeps its proxy', () => {
  const roles = [role('proxy', 1, serving), role('db', 3), role('etcd', 1), role('monitor', 1)];
  const { backing, cuts } = planned(roles, 'proxy>db-1 db-2>db-1 db-1>etcd monitor>db-1');
  expect(backing).toMatchObject({ db: ['etcd', 'monitor'], etcd: [] });
  expect(cuts).toEqual(
    expect.arrayContaining(['partition:db:one-from-monitor', 'partition:db:role-alone']),
  );
  expect(cuts.filter((id) => id.includes('all-from'))).toHaveLength(3);
});

const primaryAndReplicas = [role('primary', 1, serving), role('replica', 2, serving)];

test('roles that serve clients are one cluster only if they talk to each other', () => {
  expect(planned(primaryAndReplicas, 'replica-1>primary').ids).toEqual(
    expect.arrayContaining(['kill:primary+replica:all', 'partition:primary+replica:halves']),
  );
  expect(planned(primaryAndReplicas, '').ids.join()).not.toContain('primary+replica');
});

test('Sentinels that serve clients stay a role from which the primary is cut', () => {
  const roles = [...primaryAndReplicas, role('sentinel', 3, serving)];
  const { cuts } = planned(roles, 'replica-1>primary sentinel-1>primary sentinel-1>sentinel-2');
  expect(cuts).toContain('partition:primary+replica:one-from-sentinel');
});

test.each(['kill:primary', 'kill:primary:all', 'kill:all'])(
  'sweep.skip=%s spares the primary in the joint role too',
  (word) => {
    const { ids } = planned(primaryAndReplicas, 'replica-1>primary', [word]);
    expect(ids.filter((id) => /kill.*primary/.test(id))).toEqual([]);
    expect(ids).toContain('pause:primary+replica:all');
  },
);

test.each(['partition', 'partition:api', 'partition:db', 'partition:api:all-from-db'])(
  'sweep.skip=%s skips the cut between two roles',
  (word) => {
    const roles = [role('db', 1), role('api', 1, serving)];
    expect(planned(roles, 'api>db').cuts).toEqual(['partition:api:all-from-db']);
    expect(planned(roles, 'api>db', [word]).cuts).toEqual([]);
  },
);

test('any role loses one node, a majority and all, and any used link gets each fault', () => {
  const { ids } = planned([role('api', 3, serving), role('db', 1), role('idle', 1)], 'api-1>db');
  const losses = ['one', 'majority', 'all'].map((target) => `kill:api:${target}`);
  const ofLink = ['partition:api:all-from-db', 'slow:api:db', 'lost-reply:api:db', 'outage:db'];
  expect(ids).toEqual(expect.arrayContaining([...losses, ...ofLink]));
  expect(ids.join()).not.toMatch(/api:idle|outage:(api|idle)/);
});

test('every name of a step prints as it was parsed, and gives its kind and role', () => {
  const roles = [role('primary', 1, serving), role('fail-read', 2, serving), role('etcd', 3)];
  const traffic = 'fail-read-1>primary fail-read-2>primary primary>etcd-1 etcd-1>etcd-2';
  const { steps, ids } = planned(roles, traffic);
  expect(ids).toContain('kill:primary+fail-read:all');
  for (const { name, kind, role: hit } of [...steps, ...allSteps(clusterCatalogue, etcdSystem())]) {
    const id = parseStepId(name.id);
    expect(printStepId(id)).toBe(name.id);
    expect(id.form).toBe('plain');
    if (kind === 'kill' && roles.some((each) => hit!.name.includes(each.name)))
      expect(id).toMatchObject({ parts: ['kill'], scope: [hit!.name, expect.any(String)] });
  }
});
