import { describe, expect, test } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { noHostsFile } from '../../runtimes/process/hosts-file.ts';
import { definitionsWith } from '../plan/definitions.ts';
import { familiesOf } from '../plan/families.ts';
import { makePlan } from '../plan/plan.ts';
import { previewsOf } from './previews.ts';

const db = { addresses: { a: 'h1', b: 'h2:9', c: '[::1]' }, ports: { client: 1 }, status() {} };
const api = { command: ['api'], ports: { client: 2 }, dependsOn: ['db'] };
const commands = { kill: ({ host }: { host: string }) => ['stop', host], start: ['go on'] };
const custom = { start() {}, stop() {}, verify: () => false };

interface Given {
  readonly roles?: object;
  readonly system?: object;
  readonly nemeses?: unknown;
}

function definitionsOf({ roles = { db }, system, nemeses }: Given) {
  const offers = ['get', 'put', 'write-key', 'read-events'];
  const systems = { kv: { roles, offers, connect: () => ({}), ...system } };
  const workloads = { shop: { actions: { buy() {} } } };
  return definitionsWith({ name: 'c.ts', path: '/c.ts', values: {}, systems, workloads, nemeses });
}

const planOf = (settings: object, given: Given = {}) =>
  makePlan(
    settingsFromConfig(configSchema.parse({ system: 'kv', seed: '1', nemesis: [], ...settings })),
    definitionsOf(given),
  );

const canStartRoles = isAvailable('namespaces', noHostsFile());

test.runIf(canStartRoles)('links lead to running nodes, and none from them', () => {
  const { links } = topologyOf(planOf({}, { roles: { db, api } }));
  expect(new Set(links.map(({ from }) => from))).toEqual(new Set(['api', 'clients']));
  expect(links.filter(({ to }) => to === 'b')).toHaveLength(2);
});

test('the preview has every address, and the commands of the chosen faults only', () => {
  const given = { roles: { db: { ...db, commands } } };
  const preview = (nemesis: string[]) =>
    previewsOf([planOf({ nemesis }, given)], definitionsOf(given)).slice(1);
  expect(preview([])).toEqual(['  a at h1:1', '  b at h2:9', '  c at [::1]:1']);
  expect(preview(['kill']).slice(0, 3)).toEqual([
    '  a at h1:1',
    '    kill: stop h1',
    "    start: 'go on'",
  ]);
});

test('a one-shot action needs neither stop nor verify, and its preview has only start', () => {
  const given = { nemeses: { flush: { start: { command: () => ['flush'] } } } };
  const preview = previewsOf([planOf({ nemesis: ['flush'] }, given)], definitionsOf(given));
  expect(preview.slice(1, 4)).toEqual(['  a at h1:1', '    flush, start: flush', '  b at h2:9']);
});

test('the families are those that some role allows', () => {
  const familiesWith = (roles: object) =>
    familiesOf('process', 'server', definitionsOf({ roles }).systems['kv']);
  const ofLinks = ['slow-link', 'narrow-link', 'flaky-link', 'lost-reply', 'late-message'];
  expect(familiesWith({ db })).toEqual(ofLinks);
  expect(familiesWith({ db: { ...db, commands } })).toEqual(['kill', ...ofLinks]);
  expect(familiesWith({ db, api })).toEqual(expect.arrayContaining(['partition', 'restart']));
  expect(familiesWith({ db, api })).not.toContain('succession');
});

describe('what cannot work is refused', () => {
  const mixed = { roles: { db, api } };
  const killable = { roles: { db: { ...db, commands } } };
  const aimed = (nemesis: string, option: object) => ({ nemesis: [nemesis], option });
  test.each<[object, Given, string]>([
    [{ nemesis: ['partition'] }, {}, 'has no links between them to cut'],
    [{ nemesis: ['pause'] }, killable, 'the role has no pause command'],
    [{ nemesis: ['restart'] }, killable, 'does not control their processes'],
    [{ nemesis: ['clock'] }, mixed, 'cannot reach clocks or disks'],
    [aimed('kill', { 'kill.disk': 'empty' }), killable, 'cannot empty their disks'],
    [aimed('kill', { 'kill.target': 'db' }), mixed, 'the role has no kill command'],
    [aimed('slow-link', { 'slow-link.target': 'peers' }), {}, 'no links between nodes'],
    [aimed('partition', { 'partition.groups': 'a,api/b' }), mixed, 'no links between nodes'],
    [aimed('partition', { 'partition.shape': 'halves' }), mixed, 'no links between nodes'],
    [{ runtime: 'sim' }, {}, '--runtime sim: kv has nodes that already run'],
    [{ runtime: 'docker' }, {}, '--runtime docker: kv has nodes that already run'],
    [{ network: 'own' }, {}, '--network own'],
    [{ workload: 'watch' }, {}, 'uses the whole store'],
    [{ workload: 'shop' }, {}, 'names its keys itself'],
    [{ nemesis: ['x'], runtime: 'sim' }, { nemeses: { x: custom } }, 'acts on real nodes'],
    [{ nemesis: ['x'] }, { nemeses: { x: { ...custom, role: 'q' } } }, 'targets the role q'],
    [{ nemesis: ['x'] }, { nemeses: { x: { ...custom, target: 'q' } } }, 'q is not known'],
    [
      { nemesis: ['x'] },
      { nemeses: { x: { ...custom, stop: { command: () => 'rm x' } } } },
      'nemeses.x.stop.command must return a list of strings',
    ],
  ])('%j', (settings, given, sentence) => {
    expect(() => planOf(settings, given)).toThrow(sentence);
  });

  test('but not a workload without a prefix, where the system removes old data', () => {
    expect(planOf({ workload: 'shop' }, { system: { keyPrefix: false } }).workload).toBe('shop');
  });
});

test.each<[Given, string]>([
  [{ roles: { db: { ...db, image: 'x' } } }, 'image cannot be combined with addresses'],
  [{ roles: { db: { ...db, ports: undefined } } }, 'so it needs ports'],
  [{ roles: { db: { ...db, addresses: ['h'] } } }, 'addresses must be an object'],
  [{ roles: { db: { ...db, addresses: { a: 'http://h' } } } }, 'a must be a host or host:port'],
  [{ roles: { db: { ...db, addresses: { a: '-v' } } } }, 'a must be a host or host:port'],
  [{ roles: { db: { ...db, addresses: { a: 'h', b: 'h:1' } } } }, 'a and b have the same address'],
  [{ roles: { db: { ...db, commands: { kill: ['x'] } } } }, 'both kill and start'],
  [{ roles: { db: { ...db, commands: { ...commands, kill: 'x y' } } } }, 'kill must be a list'],
  [{ roles: { db, api: { ...api, commands } } }, 'api.commands needs addresses'],
  [{ nemeses: { x: { ...custom, verify: true } } }, 'x.verify must be a function'],
  [{ nemeses: { x: { ...custom, stop: undefined } } }, 'x.stop must undo the fault'],
  [{ nemeses: { kill: custom } }, "kill is one of dsp's own"],
  [{ nemeses: ['kill'] }, 'nemeses defines custom faults'],
])('a wrong definition is named: %j', (given, sentence) => {
  expect(() => definitionsOf(given)).toThrow(sentence);
});
