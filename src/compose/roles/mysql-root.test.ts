import { expect, test } from 'vitest';
import type { RoleNode } from '../../core/seams/role.ts';
import { projectFolder } from '../project/folder.fixture.ts';
import { rolesFromCompose } from './compose-roles.ts';
import { valueFor } from './combine.ts';

function inContainer(image: string, environment: object) {
  const services = { db: { image, environment, secrets: ['root'] } };
  const compose = JSON.stringify({ services, secrets: { root: { file: 'root' } } });
  const folder = projectFolder({ 'compose.yaml': compose, root: 'from-file\n' });
  const { roles, notes } = rolesFromCompose('compose.yaml', {}, folder);
  return {
    variables: valueFor(roles['db']!.environment!, { runtime: 'docker' } as RoleNode),
    password: new URL(roles['db']!.adminUrl!({ host: 'h', port: 1 })).password,
    notes: notes('docker').join(),
  };
}

test.each([
  ['mysql:8.4', { MYSQL_RANDOM_ROOT_PASSWORD: 'yes' }],
  ['mysql:8.4', { MYSQL_RANDOM_ROOT_PASSWORD: 'no', MYSQL_ROOT_PASSWORD: '' }],
  ['mariadb', { MARIADB_RANDOM_ROOT_PASSWORD: '1' }],
])('%s with %j gets a root password that dsp knows', (image, environment) => {
  const { variables, password, notes } = inContainer(image, environment);
  expect(password).not.toBe('');
  expect(variables).toEqual({ MYSQL_ROOT_PASSWORD: password });
  expect(notes).toMatch(/ignored in db: environment.\w+_RANDOM_ROOT_PASSWORD/);
});

test.each([
  'MYSQL_RANDOM_ROOT_PASSWORD',
  'MYSQL_ONETIME_PASSWORD',
  'MYSQL_ROOT_HOST',
  'MARIADB_ROOT_HOST',
  'MARIADB_ROOT_HOST_FILE',
])('%s is left out with a note, and the password file still applies', (name) => {
  const file = { MYSQL_ROOT_PASSWORD: '', MYSQL_ROOT_PASSWORD_FILE: '/run/secrets/root' };
  expect(inContainer('mariadb', { ...file, [name]: 'localhost' })).toEqual({
    variables: file,
    password: 'from-file',
    notes: `compose.yaml: ignored in db: environment.${name}`,
  });
});

test.each([
  ['mysql', 'a'],
  ['mariadb', 'b'],
])('%s keeps harmless variables, and dsp takes the password that it reads', (image, password) => {
  const variables = { MYSQL_ROOT_PASSWORD: 'a', MARIADB_ROOT_PASSWORD: 'b', MYSQL_ROOT_HOST: '%' };
  expect(inContainer(image, variables)).toEqual({ variables, password, notes: '' });
});
