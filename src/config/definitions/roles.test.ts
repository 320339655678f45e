import { describe, expect, test } from 'vitest';
import { checkedSystem } from './system-schema.ts';
import { systemFrom } from './system.ts';

const command = ['node', 'server.js'];
const server = { command, ports: { client: 80 } };
const systemOf = (definition: object) =>
  systemFrom('shop', 'shop', checkedSystem('shop', definition));
const clientRoles = (definition: object) =>
  systemOf(definition).plannedRoles!.flatMap(({ name, servesClients }) =>
    servesClients ? [name] : [],
  );

describe('clients use', () => {
  const api = { ...server, dependsOn: ['db'] };

  test('the roles with ports on which no other depends, also through a job', () => {
    const migrate = { command, job: true, dependsOn: ['db'] };
    const roles = { db: server, migrate, api: { ...server, dependsOn: ['migrate'] } };
    expect(clientRoles({ roles })).toEqual(['api']);
  });

  test('a role on which only a worker depends, if there is no other', () => {
    const worker = { command, dependsOn: ['api'] };
    expect(clientRoles({ roles: { db: server, api, worker } })).toEqual(['api']);
  });

  test('the roles that the system names', () => {
    expect(clientRoles({ roles: { db: server, api }, clients: 'db' })).toEqual(['db']);
  });
});

test('without connect, a session is the address of its node', async () => {
  const address = { host: 'api', port: 80, others: {} };
  const context = { client: 'c', node: 'api' as never, options: {}, nodes: {} };
  expect(await systemOf({ roles: { api: server } }).connect(address, context)).toEqual(address);
});

test.each<[definition: object, message: string]>([
  [{ roles: {} }, 'shop.roles must have a role'],
  [{ roles: [server] }, 'shop.roles must be an object of roles'],
  [{ roles: { a: server }, command }, 'shop.command belongs to a role'],
  [{ roles: { a: { ports: { client: 1 } } } }, 'shop.roles.a must have an image, a command'],
  [{ roles: { a: { ...server, cuont: 2 } } }, 'shop.roles.a.cuont is not a field of a role'],
  [
    { roles: { a: { ...server, rules: { up: { neverDecreses: 'n' } } } } },
    'shop.roles.a.rules.up.neverDecreses is not a field of a rule',
  ],
  [{ roles: { a: { ...server, count: 0 } } }, 'shop.roles.a.count must be a whole number'],
  [{ roles: { a: { ...server, count: ['x', 'x'] } } }, 'shop.roles.a.count names a node twice'],
  [{ roles: { a: { ...server, dependsOn: ['b'] } } }, 'shop.roles.a.dependsOn: b is not a role'],
  [
    { roles: { a: { ...server, dependsOn: ['b'] }, b: { ...server, dependsOn: ['a'] } } },
    'shop: dependsOn has a cycle: a → b → a',
  ],
  [{ roles: { a: { command } } }, 'shop has no role that clients can use'],
  [{ roles: { a: server }, clients: 'b' }, 'shop.clients: b is not a role'],
  [{ roles: { a: server, b: { command } }, clients: 'b' }, 'shop.clients: b has no client port'],
  [{ roles: { '../a': server } }, '"../a" cannot be a host name'],
  [{ roles: { clients: server } }, '"clients" cannot be a host name'],
  [{ roles: { a: server, b: { ...server, aliases: ['A'] } } }, 'A is a host name of both a and b'],
  [{ roles: { a: { ...server, count: 2 }, 'a-1': server } }, 'a-1 is a host name of both'],
])('a wrong definition is refused: %j', (definition, message) => {
  expect(() => systemOf(definition)).toThrow(message);
});

test('a role has private files only if it asks for them, or has mounts and does not decline', () => {
  const mounts = () => [];
  const settings = [{}, { privateFiles: true }, { mounts }, { mounts, privateFiles: false }];
  const roles = settings.map((each) => systemOf({ roles: { api: { ...server, ...each } } }).roles);
  expect(roles.map(({ api }) => api!.mounts !== undefined)).toEqual([false, true, true, false]);
});
