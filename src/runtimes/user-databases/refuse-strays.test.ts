import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { DspError } from '../../core/errors.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import type { RuntimeName } from '../../core/seams/role.ts';
import { withoutConnections } from '../../wire/shell-variables.ts';
import { topologyOf } from '../../core/model/topology.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import type { RolesDefinition } from '../../config/definitions/define-system.ts';
import { postgres } from '../../services/databases/postgres.ts';
import { systemFrom } from '../../config/definitions/system.ts';
import { refuseStrays } from './refuse-strays.ts';

let folder: string;
beforeEach(() => {
  const scratch = scratchFolder();
  folder = scratch.path;
  const kept = withoutConnections(process.env);
  for (const name of Object.keys(process.env)) if (!(name in kept)) vi.stubEnv(name, undefined);
  return () => {
    vi.unstubAllEnvs();
    scratch[Symbol.dispose]();
  };
});

const own = 'postgres://me:hunter2@localhost/shop';
const write = (name: string, content: string | Buffer) =>
  writeFileSync(join(folder, name), content);

const shop = (api: RoleDefinition = {}, db: RoleDefinition = postgres()): RolesDefinition => ({
  roles: { db, api: { command: ['node'], ports: { client: 80 }, workingFolder: folder, ...api } },
});

function fromCompose(api: string): RolesDefinition {
  write('Dockerfile', 'FROM node\nCMD ["node"]');
  write('compose.yaml', `services: { db: { image: postgres }, api: { build: ., ${api} } }`);
  return { compose: 'compose.yaml' };
}

/** The refusal with its hint, or the warnings. */
function check(definition: RolesDefinition, isolated = false, runtime: RuntimeName = 'process') {
  const system = systemFrom('config', 'shop', definition, undefined, folder);
  const topology = topologyOf({ nodes: 1, roles: system.plannedRoles });
  const lines: string[] = [];
  const spec = { system, topology, seed: '1', options: {} };
  try {
    refuseStrays({ ...spec, warn: (line) => lines.push(`warning: ${line}`) }, runtime, isolated);
  } catch (error) {
    if (!(error instanceof DspError)) throw error;
    lines.push(`${error.code}: ${error.message}`, error.hint ?? '');
  }
  return lines.join('\n').replaceAll(/\S*\/(?=\S*\.env)/g, '');
}

test('names the variable, its source and both fixes, and no password', () => {
  write('.env', `DATABASE_URL=${own}`);
  expect(check(shop()).split('\n')).toEqual([
    'usage: api: DATABASE_URL from .env points to localhost:5432, which is not a role of this system',
    "set roles: { api: { environment: { DATABASE_URL: 'postgres://postgres@db:5432/postgres' } } }; or, to let the run change the data there, add outside: ['localhost:5432'] to the system",
  ]);
  expect(check(shop({}, postgres({ password: 'secret' })))).toContain(
    "({ nodes }) => ({ DATABASE_URL: nodes['db'].url })",
  );
});

test('accepts a value of .env that is overridden, unreachable or named', () => {
  write('.env', `DATABASE_URL=${own}`);
  expect(check(shop({ environment: { DATABASE_URL: 'postgres://db' } }))).toBe('');
  expect(check(shop(), true)).toMatch(/^warning: .* which this run cannot reach/);
  expect(check({ ...shop(), outside: ['127.0.0.1:5432'] })).toBe('');
  expect(check({ ...shop(), outside: ['localhost:5433'] })).toMatch(/^usage/);
  expect(check(shop({}, { addresses: { pg: 'localhost' }, ports: { client: 5432 } }))).toBe('');
});

test('a system without a database role is not checked', () => {
  expect(check(shop({ environment: { DATABASE_URL: own } }, { command: ['node'] }))).toBe('');
});

test('a Unix socket is reachable from an isolated process only', () => {
  write('.env', 'PGHOST=/run/postgresql');
  expect(check(shop(), true)).toMatch(/^usage: api: PGHOST from .env points to \/run\/postgresql/);
  expect(check(shop(), true, 'docker') + check(shop(), true, 'sim')).not.toContain('usage');
});

test.each<[string, RoleDefinition]>([
  ['DB_HOST from its definition', { environment: { DB_HOST: 'localhost' } }],
  ['DB_HOST from its definition', { next: { environment: { DB_HOST: 'localhost' } } }],
  ['its command', { command: ['node', `--database=${own}`] }],
])('refuses %s even in isolation', (source, api) => {
  expect(check(shop(api), true)).toContain(`usage: api: ${source} points to localhost`);
});

test("accepts addresses that are computed from the run's own", () => {
  const environment: RoleDefinition['environment'] = (node) => ({
    DB_HOST: node.ipAddresses['db']!,
    DATABASE_URL: node.nodes['db']!.url!,
    REDIS_SOCKET: `${node.temporaryFolder}/redis.sock`,
  });
  expect(check(shop({ environment }))).toBe('');
});

test('the shell reaches a hand-written role, and a Compose role only by interpolation', () => {
  vi.stubEnv('DATABASE_URL', own);
  expect(check(shop())).toMatch(/^usage: api: DATABASE_URL from the shell/);
  expect(check(fromCompose(''))).toBe('');
  expect(check(fromCompose('environment: { STORE: $DATABASE_URL }'))).toMatch(
    /^usage: api: STORE from the shell/,
  );
});

test('an unreachable value of an env_file is a warning, and one in the Compose file an error', () => {
  write('api.env', `DATABASE_URL=${own}`);
  expect(check(fromCompose('env_file: api.env'), true)).toMatch(/^warning: .* from api.env/);
  expect(check(fromCompose('environment: { DB_HOST: h }'), true)).toMatch(
    /^usage: api: DB_HOST from compose.yaml/,
  );
});

test.each([
  ['.env', `\uFEFFexport DATABASE_URL="${own}" # mine\r\n`],
  ['.env', Buffer.from(`\uFEFFDATABASE_URL = '${own}'\r\n`, 'utf16le')],
  ['.env', 'H=localhost\nDATABASE_URL=postgres://${H}:${P:-5432}/shop'],
  ['.env', `not an assignment\nDATABASE_URL=\${DATABASE_URL:-${own}}`],
  ['.env.local', `DATABASE_URL=${own}`],
  ['dev.env', `DATABASE_URL=${own}`],
])('reads %s as people save it (%#)', (name, content) => {
  write(name, content);
  expect(check(shop({ command: ['node', '--env-file', 'dev.env'] }))).toContain(
    `DATABASE_URL from ${name} points to localhost:5432`,
  );
});

test('ignores a folder named .env, and refuses a file that doubles itself', () => {
  mkdirSync(join(folder, '.env'));
  expect(check(shop())).toBe('');
  write('.env.local', Array.from({ length: 40 }, (_, n) => `A${n + 1}=$A${n}$A${n}`).join('\n'));
  expect(check(shop())).toContain('exceed the limit of 4 MiB');
});
