import { expect, test } from 'vitest';
import { postgres } from '../../services/databases/postgres.ts';
import { checkedSystem } from './system-schema.ts';
import { systemFrom } from './system.ts';

const api = { command: ['node', 'server.js'], ports: { client: 80 }, dependsOn: ['db'] };
const db = postgres({ replicas: 2 });
const systemOf = (roles: object) => systemFrom('shop', 'shop', checkedSystem('shop', { roles }));
const clientRoles = (roles: object) =>
  systemOf(roles).plannedRoles!.flatMap(({ name, servesClients }) => (servesClients ? [name] : []));

test('replicas are a role for which services wait, but jobs do not', () => {
  const migrate = { command: ['migrate'], job: true, dependsOn: ['db'] };
  const { roles, plannedRoles } = systemOf({ db, api, migrate, 'db-replica': { faults: false } });
  expect(plannedRoles!.at(-1)).toMatchObject({ name: 'db-replica', count: 2, faults: false });
  expect(roles['api']!.dependsOn).toEqual(['db', 'db-replica']);
  expect(roles['migrate']!.dependsOn).toEqual(['db']);
  expect(Object.keys(systemOf({ db: postgres(), api }).roles)).toEqual(['db', 'api']);
});

test('clients do not use replicas by default', () => {
  expect([clientRoles({ db, api }), clientRoles({ db })]).toEqual([['api'], ['db']]);
});

test.each([
  [() => postgres({ replicas: 1.5 }), 'replicas must be a whole number from 0 to 8'],
  [() => postgres({ replicas: 9 }), 'replicas must be a whole number from 0 to 8'],
  [() => systemOf({ db: { ...db, count: 2 } }), 'db has replicas, so its count must be 1'],
  [() => systemOf({ db, 'db-replica': api }), 'db-replica has the name of the replicas of db'],
  [() => systemOf({ db, api: { ...api, replicaOf: 'bd' } }), 'replicaOf: bd is not a role'],
  [() => systemOf({ db: { ...db, replicaOf: 'db' } }), 'replicaOf must name another role'],
])('wrong replicas are a usage error: %#', (define, sentence) => {
  expect(define).toThrow(sentence);
});
