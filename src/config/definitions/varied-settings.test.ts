import { expect, test } from 'vitest';
import { roleIn } from '../../../test/support/sole-role.ts';
import type { RoleNode } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';
import { changed, firstNode } from './definition.fixture.ts';
import { systemsIn } from './definitions.ts';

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
  const { command } = roleIn(made({ command: ['/bin/sh', '-ec', 'exec store'] }));
  expect(() => command!(nodeWith({ batch: '1' }))).toThrow(/shell script/);
  expect(command!(nodeWith({ cache: '0' }))).toHaveLength(3);
});

test.each([{ pass: '--batch' }, { pass: 'batch {}' }, { pass: '--a {}', values: [1] }, {}])(
  'the setting %j is an error of the configuration',
  (wrong) => {
    expect(() => made({ varied: { batch: { values: ['1'], ...wrong } } })).toThrow(/varied/);
  },
);
