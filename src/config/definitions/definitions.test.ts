import { describe, expect, test } from 'vitest';
import { roleIn } from '../../../test/support/sole-role.ts';
import type { DspError } from '../../core/errors.ts';
import type { RoleNode } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';
import { changed, firstNode, shortest } from './definition.fixture.ts';
import { systemsIn } from './definitions.ts';

const file = (systems: unknown, workloads?: unknown) => ({
  name: 'dsp.config.ts',
  path: '/dsp.config.ts',
  values: {},
  systems,
  workloads,
});

const made = (fields: object = {}): System =>
  systemsIn(file({ 'my-kv': changed(fields) }), [])['my-kv']!;

function refusal(systems: unknown, taken: readonly string[] = []): DspError {
  try {
    systemsIn(file(systems), taken);
  } catch (thrown) {
    return thrown as DspError;
  }
  return expect.unreachable();
}

describe('a definition becomes a system', () => {
  test('named by its key in the file, without bugs or invariants', () => {
    expect(made()).toMatchObject({
      name: 'my-kv',
      description: 'a server of dsp.config.ts',
      nodesMin: 1,
      bugs: [],
      patterns: [],
      options: {},
      roles: { node: { image: 'my-kv:1', ports: { client: 8080, peers: [8080] } } },
    });
  });

  test('whose peer port defaults to the client port', () => {
    expect(roleIn(made({ ports: { client: 1, peers: [2, 3] } }))).toMatchObject({
      ports: { client: 1, peers: [2, 3] },
    });
  });

  test('whose command and environment are constants, or computed for each node', () => {
    const command = ({ id, members }: typeof firstNode) => [id, ...members];
    const node = roleIn(made({ command, environment: { HOME: '/' } }));
    expect(node.command?.(firstNode as RoleNode)).toEqual(['n1', 'n1', 'n2', 'n3']);
    expect(node.environment?.(firstNode as RoleNode)).toEqual({ HOME: '/' });
  });

  test('whose options can be restricted to listed values', () => {
    const isolation = { description: 'the level', values: ['serializable', 'snapshot'] };
    const system = made({ options: { isolation, fsync: 'when' } });
    expect(system.options).toEqual({
      isolation: 'the level: serializable, snapshot',
      fsync: 'when',
    });
    expect(() => system.checkOptions?.({ isolation: 'snapshot', fsync: 'x' }, 3)).not.toThrow();
    expect(() => system.checkOptions?.({ isolation: 'chaos' }, 3)).toThrow(
      '--option isolation is "chaos", not serializable or snapshot',
    );
  });

  test('whose probes encode strings as bytes, and default to an HTTP request', () => {
    expect(new TextDecoder().decode(roleIn(made()).probe.ask)).toMatch(
      /^GET \/ HTTP\/1\.1\r\nHost: /,
    );
    expect(roleIn(made())).not.toHaveProperty('clientProbe');
    expect(
      roleIn(made({ probe: { ask: 'PING\r\n' }, clientProbe: { ask: '?', greets: true } })),
    ).toEqual(
      expect.objectContaining({
        probe: { greets: false, ask: new TextEncoder().encode('PING\r\n') },
        clientProbe: { greets: true, ask: new TextEncoder().encode('?') },
      }),
    );
  });

  test('whose probes may be named by their protocol', () => {
    const { probe, clientProbe } = roleIn(made({ probe: 'redis', clientProbe: 'mysql' }));
    expect(new TextDecoder().decode(probe.ask)).toBe('PING\r\n');
    expect([probe.greets, clientProbe?.greets]).toEqual([false, true]);
  });

  test('whose clients may use several ports', () => {
    const ports = { client: 6379, others: { sentinel: 26379 } };
    expect(roleIn(made({ ports }))).toMatchObject({ ports: { ...ports, peers: [6379] } });
  });

  test('that is set up if it defines setUp', async () => {
    const calls: unknown[] = [];
    const system = made({ setUp: (...args: unknown[]) => void calls.push(args) });
    const nodes = { n1: { host: '127.0.0.1', port: 80, others: {} } };
    const context = { options: { topic: 't' }, signal: new AbortController().signal };
    await system.setUp?.(nodes, context);
    expect(calls).toEqual([[{ n1: { ...nodes.n1, url: 'http://127.0.0.1:80' } }, context]]);
    expect(made()).not.toHaveProperty('setUp');
  });

  test('a file without systems has none', () => {
    expect(systemsIn(undefined, [])).toEqual({});
    expect(systemsIn(file(undefined), [])).toEqual({});
  });
});

describe('an invalid definition is rejected in one sentence that names the file and the field', () => {
  const { image: _, ...bare } = shortest;

  test.each([
    [changed({ ports: { client: 'http' } }), '.ports.client must be a port number', /"http"/],
    [changed({ ports: { client: 65_536 } }), '.ports.client must be a port number', /65536/],
    [changed({ ports: { client: 80, peers: 81 } }), '.ports.peers must be a list of port', /81/],
    [changed({ ports: {} }), '.ports.client must be a port number', /missing/],
    [changed({ ports: undefined }), '.ports must be an object such as', /missing/],
    [changed({ ports: { client: 80, peer: [] } }), '.ports.peer is not a field', /peers\?/],
    [changed({ comand: ['x'] }), '.comand is not a field of a system', /command\?/],
    [changed({ command: 'node x' }), '.command must be a list of strings', /"node x"/],
    [changed({ command: [] }), '.command must be a list of strings', /\[\]/],
    [changed({ environment: { PORT: 80 } }), '.environment must be an object of strings', /80/],
    [changed({ image: '' }), '.image must be the name of an image', /""/],
    [changed({ dataFolder: 'data' }), '.dataFolder must be the absolute path', /"data"/],
    [
      changed({ offers: ['gte'] }),
      '.offers must be a list of calls (get, put, compare-and-set, ',
      /"gte"/,
    ],
    [changed({ connect: {} }), '.connect must be a function', /\{\}/],
    [changed({ ready: 3 }), '.ready must be a function', /3/],
    [
      changed({ options: { level: 3 } }),
      '.options.level must be a string, or { description, val',
      /3/,
    ],
    [changed({ nodesMin: 0 }), '.nodesMin must be a whole number from 1', /0/],
    [
      changed({ ports: { client: 80, others: { x: 0 } } }),
      '.ports.others.x must be a port number',
      /0/,
    ],
    [
      changed({ ports: { client: 80, others: 81 } }),
      '.ports.others must be an object of port numbers by name: { sentinel: 26379 }',
      /81/,
    ],
    [
      changed({ ports: { client: 80, others: { x: 80 } } }),
      '.ports.others.x must be a different port',
      /80 is another port of clients/,
    ],
    [changed({ setUp: [] }), '.setUp must be a function', /\[\]/],
    [changed({ probe: 'PING' }), '.probe must be http, etcd, kafka, mongodb, ', /"PING"/],
    [changed({ probe: 'toString' }), '.probe must be http, ', /"toString"/],
    [changed({ probe: { asks: 'x' } }), '.probe.ask must be a string or bytes', /missing/],
    [changed({ probe: { ask: 'x', greet: 1 } }), '.probe.greet is not a field', /greets\?/],
    [changed({ probe: { greets: true } }), '.probe.ask must be a string or bytes', /missing/],
    [bare, ' must have an image, a command or both', /./],
    ['etcd', ' must be a definition of a system', /"etcd"/],
  ])('%j: %s', (definition, sentence, hint) => {
    const refused = refusal({ 'my-kv': definition });
    expect(refused.code).toBe('usage');
    expect(refused.message).toContain(`dsp.config.ts: systems.my-kv${sentence}`);
    expect(refused.hint).toMatch(hint);
  });

  test.each([
    ['a list', [], /^dsp\.config\.ts: systems must be an object/],
    ['a path for a name', { '../x': shortest }, /systems\.\.\.\/x must have a name of/],
    ['the name of something else', { base: shortest }, /another name: base is one of dsp's own$/],
  ])('%s', (_, systems, sentence) => {
    expect(refusal(systems, ['base']).message).toMatch(sentence);
  });

  test('the result of a function is validated when a node starts', () => {
    const node = roleIn(made({ command: () => 'node x', environment: () => ({ PORT: 80 }) }));
    expect(() => node.command?.(firstNode as RoleNode)).toThrow(
      /systems\.my-kv\.command must return a list/,
    );
    expect(() => node.environment?.(firstNode as RoleNode)).toThrow(
      /environment must return strings/,
    );
  });
});
