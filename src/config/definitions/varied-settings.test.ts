import { expect, test } from 'vitest';
import { roleIn } from '../../../test/support/sole-role.ts';
import { soleRole } from '../../core/model/topology.ts';
import type { RoleNode } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';
import { changed, firstNode } from './definition.fixture.ts';
import { systemsIn } from './definitions.ts';
import { withVariedSettings } from './varied-settings.ts';

const varied = {
  batch: { values: ['1'], pass: '--batch {}' },
  cache: { values: ['0'], pass: 'CACHE={}' },
  timer: { values: ['5'], pass: 'JAVA_OPTS+=-Dtimer={}' },
};

function made(fields: object): System {
  const systems = { store: changed({ varied, ...fields }) };
  const file = { name: 'dsp.config.ts', path: '/dsp.config.ts', values: {}, systems };
  return systemsIn({ ...file, workloads: undefined }, [])['store']!;
}

const nodeWith = (options: Record<string, string>): RoleNode =>
  ({ ...firstNode, options }) as RoleNode;

test('a varied setting reaches the server only when it is set', () => {
  const system = made({ command: ['store'], environment: { CACHE: '9', JAVA_OPTS: '-Xmx1g' } });
  const role = roleIn(system);
  const { command } = role;
  expect(system.varied).toEqual({ batch: ['1'], cache: ['0'], timer: ['5'] });
  expect(command!(nodeWith({}))).toEqual(['store']);
  expect(role.environment!(nodeWith({}))).toEqual({ CACHE: '9', JAVA_OPTS: '-Xmx1g' });
  const node = nodeWith({ batch: '1 $&', cache: '0', timer: '5' });
  expect(command!(node)).toEqual(['store', '--batch', '1 $&']);
  expect(role.environment!(node)).toEqual({ CACHE: '0', JAVA_OPTS: '-Xmx1g -Dtimer=5' });
});

test('an argument that would not reach the server is refused', () => {
  expect(() => made({}).checkOptions!({ batch: '1' }, 3)).toThrow(/no command/);
  const { command } = roleIn(made({ command: ['/bin/sh', '-ec', 'exec store | tee log'] }));
  expect(() => command!(nodeWith({ batch: '1' }))).toThrow(/shell script/);
  expect(command!(nodeWith({ cache: '0' }))).toHaveLength(3);
});

test.each([
  ['mkdir d && A=1 exec store 2>&1\n', ["mkdir d && A=1 exec store 2>&1 --batch '1 2'"]],
  ['store "$@"', ['store "$@"', 'sh', '--batch', '1 2']],
])('the script %j gives an argument to its server', (script, expected) => {
  const { command } = roleIn(made({ command: ['sh', '-c', script] }));
  expect(command!(nodeWith({ batch: '1 2' })).slice(2)).toEqual(expected);
});

test("an argument is added to a container's command, which replaces the role's", () => {
  const store = made({});
  const role = { ...roleIn(store), container: () => ({ command: ['--fast'] }) };
  const passing = roleIn(withVariedSettings({ ...store, roles: { [soleRole]: role } }, varied));
  expect(passing.container!(nodeWith({ batch: '1' })).command).toEqual(['--fast', '--batch', '1']);
  expect(passing.container!(nodeWith({ cache: '0' })).command).toEqual(['--fast']);
});

test('a setting is read back by the name that the server gets', () => {
  expect(made({}).passedAs).toMatchObject({ batch: 'batch', cache: 'CACHE' });
});

test("without a stock client, only MongoDB's parameters are read back", () => {
  const syncdelay = { values: ['1'], pass: '--setParameter syncdelay={}' };
  expect(made({ varied: { syncdelay } })).toHaveProperty('checkSetting', expect.any(Function));
  expect(made({})).not.toHaveProperty('checkSetting', expect.any(Function));
});

test.each([{ pass: '--batch' }, { pass: 'batch {}' }, { pass: '--a {}', values: [1] }, {}])(
  'the setting %j is an error of the configuration',
  (wrong) => {
    expect(() => made({ varied: { batch: { values: ['1'], ...wrong } } })).toThrow(/varied/);
  },
);
