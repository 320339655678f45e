import { describe, expect, test } from 'vitest';
import { clusterSpec } from '../../../../test/support/cluster-spec.ts';
import { deploymentOf } from '../../../../test/support/deployment.ts';
import type { RoleDefinition } from '../../../config/definitions/define-role.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { localhostPortsOf, nodesOnOneHost } from '../../../core/model/node-addresses.ts';
import type { Role } from '../../../core/seams/role.ts';
import type { ClusterSpec } from '../../../core/seams/runtime.ts';
import { appearsLocal } from './local-senders.ts';
import { refuseReservedAddresses, refuseWithoutViews } from './refusals.ts';

const [a, b] = ['a', 'b'] as [NodeId, NodeId];
const server = (client: number, peers?: number[]) => ({
  command: ['serve'],
  ports: { client, ...(peers && { peers }) },
});
const specOf = (roles: Record<string, RoleDefinition>): ClusterSpec =>
  clusterSpec({ ...deploymentOf(roles, { clients: Object.keys(roles) }), runFolder: '' });
const store = (changes: RoleDefinition): ClusterSpec =>
  specOf({ store: { ...server(8001, [9000]), count: [a, b], ...changes } });
const ownPorts = { members: { b: { ports: { client: 8002 } } } };
const fixedAt = (ipAddress: string) => ({ members: { b: { ipAddress } } });

function asServices(spec: ClusterSpec, usesHostNetwork = false): ClusterSpec {
  const service = { file: 'compose.yaml', envFiles: [], environment: {}, usesHostNetwork };
  const roles: Record<string, Role> = {};
  for (const [name, role] of Object.entries(spec.system.roles)) roles[name] = { ...role, service };
  return { ...spec, system: { ...spec.system, roles } };
}

describe('localhost', () => {
  test('leads to another member at the ports that only that member has', () => {
    expect(localhostPortsOf(store(ownPorts), a)).toEqual([
      { node: b, protocol: 'tcp', port: 8002 },
    ]);
  });

  test('is shared by members that are one role each, but not by ordinary services', () => {
    expect(nodesOnOneHost(specOf({ a: server(1, [2]), b: server(3, [4]) }))).toEqual([a, b]);
    expect(nodesOnOneHost(specOf({ a: server(1), b: server(3) }))).toEqual([]);
    expect(nodesOnOneHost(store({}))).toEqual([]);
  });

  test("is shared by Compose services only in the host's network", () => {
    expect(nodesOnOneHost(asServices(store(ownPorts)))).toEqual([]);
    expect(nodesOnOneHost(asServices(store(ownPorts), true))).toEqual([a, b]);
  });
});

describe('the source of a connection', () => {
  test('is real between Compose members and from a fixed address, and otherwise localhost', () => {
    expect(appearsLocal(asServices(store({ image: 'store' })), b, a)).toBe(false);
    expect(appearsLocal(store(fixedAt('10.5.0.2')), b, a)).toBe(false);
    expect(appearsLocal(store({}), b, a)).toBe(true);
  });

  test('is localhost at an installed server that stands in for an image', () => {
    const spec = specOf({ a: { ...server(1), image: 'cache' }, b: { ...server(2), image: 'api' } });
    expect(appearsLocal(asServices(spec), b, a)).toBe(true);
  });
});

describe('a network that is not isolated', () => {
  test('refuses a fixed address that is used, and warns of one that may not be', () => {
    const warnings: string[] = [];
    const check = (peer: string): void => {
      const spec = asServices(store({ ...fixedAt('10.5.0.2'), environment: { PEER: peer } }));
      refuseWithoutViews({ ...spec, warn: (line) => void warnings.push(line) }, 'process');
    };
    expect(() => check('10.5.0.2:9000')).toThrow('b cannot have its address 10.5.0.2');
    check('10.5.0.20:9000');
    expect(warnings).toEqual([expect.stringContaining('b cannot have its address')]);
  });

  test('refuses a peer at localhost, but not one that is called by name', () => {
    const check = (peer: string) => () =>
      refuseWithoutViews(store({ ...ownPorts, command: ['serve', peer] }), 'process');
    expect(check('127.0.0.1:8002')).toThrow('a expects b at localhost:8002');
    expect(check('b:8002')).not.toThrow();
  });
});

test("a fixed address in the range of dsp's own networks is refused", () => {
  expect(() => refuseReservedAddresses(store(fixedAt('198.19.0.2')))).toThrow('is reserved');
  expect(() => refuseReservedAddresses(store(fixedAt('192.168.0.2')))).not.toThrow();
});
