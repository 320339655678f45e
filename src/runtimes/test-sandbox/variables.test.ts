import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DspError } from '../../core/errors.ts';
import type { Invocation } from '../../core/host/confinement.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { sandboxSpec } from './sandbox.fixture.ts';
import { variableCheck } from './variables.ts';

interface Project extends Partial<Invocation> {
  readonly files?: Readonly<Record<string, string>>;
  readonly outside?: readonly string[];
}

/** The refusal with its hint, or the warnings. */
function check({ files = {}, outside, ...invocation }: Project, whyNotIsolated?: string): string {
  using folder = scratchFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text);
  const lines: string[] = [];
  const nodes = new Map([['db' as NodeId, { host: '127.0.0.1', port: 4001, others: {} }]]);
  const spec = sandboxSpec({ nodes, warn: (line) => lines.push(`warning: ${line}`) }, outside);
  const defaults = { command: ['npm', 'test'], environment: {}, workingFolder: folder.path };
  try {
    variableCheck(spec, whyNotIsolated)({ ...defaults, ...invocation });
  } catch (error) {
    if (!(error instanceof DspError)) throw error;
    lines.push(`${error.code}: ${error.message}; ${error.hint}`);
  }
  return lines.join('\n');
}

const foreign = 'postgres://me:hunter2@localhost/shop';
const withScripts = (scripts: object): Project => ({
  files: { 'package.json': JSON.stringify({ scripts }) },
});

test.each<[string, Project]>([
  ['the shell', { environment: { REPORTS_URL: foreign } }],
  ['the shell', { environment: { DB_HOST: 'localhost' } }],
  ['.env', { files: { '.env': `DATABASE_URL=${foreign}` } }],
  ['.env.test', { files: { '.env.test': 'PGHOST=localhost' } }],
  ['its command', { command: ['sh', '-c', 'PGHOST=localhost pytest'] }],
  ['its command', { command: ['pytest', `--database=${foreign}`] }],
  ['the script reset', withScripts({ pretest: 'npm run -s reset', reset: `psql ${foreign}` })],
])('a foreign database in %s is refused unless the tests are isolated', (source, project) => {
  const refusal = check(project, '--network host');
  const warning = check(project);
  expect(refusal).toMatch(/^usage: the test command is not isolated.*outside: \['localhost:/);
  expect(refusal).toContain(`${source} points to localhost`);
  expect(warning).toMatch(/^warning: .*cannot reach/);
  expect(refusal + warning).not.toContain('hunter2');
});

test.each<[string, Project]>([
  ['is in outside', { environment: { DATABASE_URL: foreign }, outside: ['localhost:5432'] }],
  ['is disabled', { environment: { DATABASE_URL: 'postgres://unused.invalid' } }],
  ['is in a script that does not run', withScripts({ test: 'jest', dev: `psql ${foreign}` })],
  [
    "the run's own overrides",
    {
      environment: { DATABASE_URL: 'postgres://127.0.0.1:4001/shop' },
      files: { '.env': `DATABASE_URL=${foreign}` },
    },
  ],
])('an address that %s is accepted', (_, project) => {
  expect(check(project)).toBe('');
  expect(check(project, '--network host')).toMatch(/^warning: .* not isolated.*address in code/);
});

test('the warning gives settings that are then accepted', () => {
  const environment = { PGHOST: 'localhost', PGPORT: '5433' };
  expect(check({ environment })).toContain('set PGHOST=db PGPORT=5432 in the shell');
  expect(check({ environment: { PGHOST: 'db', PGPORT: '5432' } })).toBe('');
});

test('a Unix socket is refused also for isolated tests, because its name may be unusual', () => {
  expect(check({ environment: { PGHOST: '/srv/sockets' } })).toMatch(/^usage: .*set PGHOST=db/);
});

test("a role's name that resolves on this host is refused without isolation", () => {
  const { system } = sandboxSpec({});
  const db = { ...system.roles['db']!, aliases: ['localhost'] };
  const spec = sandboxSpec({ system: { ...system, roles: { ...system.roles, db } } });
  const invocation = { command: ['pytest'], environment: { PGHOST: 'localhost' } };
  expect(() => variableCheck(spec, '--network host')(invocation)).toThrow('points to localhost');
});
