import { expect, test } from 'vitest';
import type { RoleNode } from '../../core/seams/role.ts';
import { projectFolder, type Files } from '../project/folder.fixture.ts';
import { rolesFromCompose } from './compose-roles.ts';
import { valueFor } from './combine.ts';
import { mountedFiles } from './mounted-files.ts';
import { standbyScriptOf } from './standby-script.ts';

const image = 'postgres:16';
const main = { image, container_name: 'pg-main', environment: { POSTGRES_PASSWORD: 'p' } };
const shell = (script: string) => ({ command: ['bash', '-c', script.replaceAll('$', '$$$$')] });

const rolesOf = (services: object, files: Files = {}, overrides = {}) =>
  rolesFromCompose(
    'compose.yaml',
    overrides,
    projectFolder({ 'compose.yaml': JSON.stringify({ services }), ...files }),
  ).roles;

const script =
  'FROM="${SOURCE:-main}"\npg_basebackup \\\n  --host="$FROM" -D x\ntouch x/standby.signal';

test.each([
  shell('until pg_basebackup -h main -D $PGDATA -R; do sleep 1; done; postgres'),
  shell('echo "running pg_basebackup"\npg_basebackup -RP -hpg-main -D x\npostgres'),
  shell('pg_basebackup -d postgres://u:p@main:5432 --write-recovery-conf; postgres'),
  { ...shell('pg_basebackup -R -D x && exec postgres'), environment: { PGHOST: 'main' } },
  { entrypoint: ['sh', '/start.sh'], volumes: ['./start.sh:/start.sh'] },
  { volumes: ['./start.sh:/docker-entrypoint-initdb.d/start.sh'] },
])('%j is a standby with the account of its primary', (service) => {
  const { copy } = rolesOf({ main, copy: { image, ...service } }, { 'start.sh': script });
  expect(copy).toMatchObject({ replicaOf: 'main', dependsOn: ['main'], ports: { client: 5432 } });
  expect(copy!.stepped).toBeUndefined();
  expect(copy!.url!({ host: 'copy', port: 5432 })).toBe('postgres://postgres:p@copy:5432/postgres');
});

test.each([
  shell('while true; do pg_basebackup -h main -D /backup -Ft; sleep 9; done'),
  shell('pg_basebackup -h elsewhere.test -R -D x; postgres'),
  shell('# pg_basebackup -h main -R\npostgres'),
  {},
])('%j is no standby', (service) => {
  expect(rolesOf({ main, copy: { image, ...service } })['copy']!.replicaOf).toBeUndefined();
});

test("a standby with the user's own command keeps its variables", () => {
  const copy = { image, ...shell('pg_basebackup -h main -R; postgres'), environment: { A: 'b' } };
  const role = rolesOf({ main, copy }, {}, { copy: { command: ['mine'] } })['copy']!;
  expect([role.replicaOf, role.mounts]).toEqual(['main', undefined]);
  expect(valueFor(role.environment!, { runtime: 'process' } as RoleNode)).toEqual({ A: 'b' });
});

test('a standby of another image runs only in a container', () => {
  const copy = { image, volumes: ['./start.sh:/docker-entrypoint-initdb.d/start.sh'] };
  const role = rolesOf({ main: { image: 'custom' }, copy }, { 'start.sh': script })['copy']!;
  const context = { role: 'copy', options: {}, signal: new AbortController().signal };
  expect(() => role.prepare!({ ...context, runtime: 'process' })).toThrow(
    'its primary main is not',
  );
  expect(role.prepare!({ ...context, runtime: 'docker' })).toBeUndefined();
});

test('the delay, settings and name of a standby are read from its script', () => {
  const text = `pg_basebackup -R -d "host=main application_name=$NAME"
    echo "recovery_min_apply_delay = '2s'" >> postgresql.auto.conf
    exec gosu postgres postgres -c hot_standby_feedback=on`;
  const service = { command: ['sh', '-c', text], environment: { NAME: 'east' } };
  expect(standbyScriptOf(service as never, mountedFiles({}))).toEqual({
    hosts: ['main'],
    applicationName: 'east',
    serverWords: ['-c', 'recovery_min_apply_delay=2s', '-c', 'hot_standby_feedback=on'],
  });
});

test("Bitnami's variables give a primary and standbys, and without a mode neither", () => {
  const bitnami = (environment: object) => ({ image: 'bitnami/postgresql:16', environment });
  const standby = bitnami({ POSTGRESQL_REPLICATION_MODE: 'slave', POSTGRESQL_MASTER_HOST: 'main' });
  const roles = rolesOf({
    main: bitnami({
      POSTGRESQL_REPLICATION_MODE: 'master',
      POSTGRESQL_USERNAME: 'shop',
      POSTGRESQL_PASSWORD: 'p',
      POSTGRESQL_DATABASE: 'orders',
    }),
    'copy-1': standby,
    'copy-2': standby,
    alone: bitnami({}),
  });
  expect(roles['main']!.stepped).toBeDefined();
  expect(roles['copy']).toMatchObject({ replicaOf: 'main', count: ['copy-1', 'copy-2'] });
  expect(roles['copy']!.url!({ host: 'copy', port: 5432 })).toBe(
    'postgres://shop:p@copy:5432/orders',
  );
  expect(roles['alone']!.command).toBeUndefined();
});
