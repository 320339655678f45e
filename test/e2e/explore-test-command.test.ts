/**
 * What the command of `dsp explore --` and `dsp record --` can reach and leave behind. The
 * developer's database and server are listeners of this file, which count their connections.
 */
import { once } from 'node:events';
import { cpSync, existsSync, globSync, mkdirSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo, ListenOptions } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { withoutConnections } from '../../src/wire/shell-variables.ts';
import { hasBrowser } from '../support/browser.ts';
import { hasDatabases } from '../support/database-project.ts';
import { launcher } from '../support/dsp.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';
import { processesIn } from '../support/processes-in.ts';

const full = { tags: 'full' };
const waiting = { timeout: 120_000, interval: 100 };
const anyPort = { host: '127.0.0.1', port: 0 };

let project: OwnProject;
let connections: number;
let databasePort: string;
let serverPort: string;

beforeEach(async () => {
  project = await ownProject(['pg', 'playwright-core']);
  cpSync('test/fixtures/test-command', project.folder, { recursive: true });
  const socket = { path: join(project.elsewhere, '.s.PGSQL.5432') };
  const servers = await Promise.all([anyPort, anyPort, socket].map(listen));
  connections = 0;
  databasePort = portOf(servers[0]!);
  serverPort = portOf(servers[1]!);
  return () => {
    for (const server of servers) server.close();
    project[Symbol.dispose]();
  };
});

async function listen(at: ListenOptions): Promise<Server> {
  const server = createServer((_, response) => response.end('development'));
  await once(server.on('connection', () => connections++).listen(at), 'listening');
  return server;
}

const portOf = (server: Server): string => String((server.address() as AddressInfo).port);

function dsp(flags: string, habits: string, env: Record<string, string> = {}, user = ['env']) {
  const args = `${flags} -- node tests.mjs ${habits}`.split(' ');
  const development = { SERVICE_PORT: serverPort, DEV_FOLDER: project.elsewhere };
  return execa(user[0]!, [...user.slice(1), process.execPath, launcher, ...args], {
    cwd: project.folder,
    reject: false,
    all: true,
    extendEnv: false,
    env: { ...withoutConnections(process.env), CI: 'true', NO_COLOR: '1', ...development, ...env },
  });
}

const explore = 'explore --depth first';
const pgVariables = () => ({ PGHOST: '127.0.0.1', PGPORT: databasePort, PGUSER: 'me' });

function withoutNftables(): Record<string, string> {
  const script = '#!/bin/sh\necho "nft: not found" >&2; exit 127\n';
  writeFileSync(join(project.elsewhere, 'nft'), script, { mode: 0o755 });
  return { PATH: `${project.elsewhere}:${process.env['PATH']}` };
}

/** Signals dsp once the file `started` exists, and waits until all its processes have ended. */
async function interrupt(running: ReturnType<typeof dsp>, signal: NodeJS.Signals): Promise<void> {
  await vi
    .waitUntil(() => existsSync(join(project.folder, 'started')), waiting)
    .finally(() => running.kill(signal));
  await running;
  await expect.poll(() => processesIn(project.folder), waiting).toEqual([]);
}

describe.runIf(hasDatabases() && hasNetworks && hasUserNamespaces())('the test command', () => {
  test("cannot reach the database in the shell's PGHOST", async () => {
    const { exitCode, all } = await dsp(explore, 'pg-variables', pgVariables());
    expect([exitCode, connections], all).toEqual([64, 0]);
    expect(all).toContain('set PGHOST=db PGPORT=5432 in the shell');
    expect(all).toContain(`outside: ['localhost:${databasePort}']`);
  });

  test("cannot reach the shell's DATABASE_URL in a system with two databases", full, async () => {
    const env = { TWO_DATABASES: '1', DATABASE_URL: `postgres://me@127.0.0.1:${databasePort}/a` };
    const { exitCode, all } = await dsp(explore, 'database-url', env, asUser);
    expect([exitCode, connections], all).toEqual([64, 0]);
    expect(all).toContain('use db:5432 or reports:5432');
  });

  test("cannot follow the service's link to a development server", full, async () => {
    const { all } = await dsp(explore, 'own-link');
    expect(connections, all).toBe(0);
    expect(all).toContain(`pass --port ${serverPort}`);
    expect(all).not.toContain('outside:');
  });

  test("follows the service's link with --port", full, async () => {
    const SERVICE_PORT = await freePort();
    const { all } = await dsp(`record --port ${SERVICE_PORT}`, 'own-link', { SERVICE_PORT });
    expect(all).toContain('recorded 2 requests with 2 writes');
  });

  test.each(['own', 'host'])('cannot use a socket with --network %s', full, async (network) => {
    const { exitCode, all } = await dsp(`record --network ${network}`, 'socket', {}, asUser);
    expect([exitCode, connections], all).toEqual([64, 0]);
    expect(all).toMatch(/ECONNREFUSED \S+\.s\.PGSQL\.5432/);
  });

  test('is refused a foreign address on a host that cannot isolate', full, async () => {
    const env = { ...pgVariables(), ...withoutNftables() };
    const { exitCode, all } = await dsp('record', 'pg-variables', env);
    expect([exitCode, connections], all).toEqual([64, 0]);
    expect(all).toContain('the test command is not isolated (nft is not installed): PGHOST from');
  });

  test('runs with --network host, and dsp says what is not protected', full, async () => {
    const { exitCode, all } = await dsp('record --network host', 'run-database outside');
    expect([exitCode, connections], all).toEqual([0, 1]);
    expect(all).toMatch(/the test command is not isolated.*address in code.*development server/);
  });

  describe.each([
    ['this user', ['env'], process.getuid!()],
    ['a plain user', asUser, process.getuid!() || 65_534],
  ])('as %s', (_, user, uid) => {
    test("reaches the run's database, its mocks and what outside allows", full, async () => {
      const MOCK_PORT = await freePort();
      const env = { MOCK_PORT, OUTSIDE: `localhost:${MOCK_PORT},localhost:${serverPort}` };
      const habits = 'run-database role-name mocks outside user';
      const { exitCode, all } = await dsp('record', habits, env, user);
      expect([exitCode, connections], all).toEqual([0, 1]);
      expect(all).toContain(`uid ${uid}\n`);
      expect(all).not.toMatch(/blocked|not isolated|cannot reach/);
    });

    test.runIf(hasBrowser())('drives a browser', full, async () => {
      const { exitCode, all } = await dsp('record --network own', 'browser', {}, user);
      expect(exitCode, all).toBe(0);
      expect(all).toContain('with 1 write');
    });
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('leaves nothing after %s', full, async (signal) => {
    await interrupt(dsp(explore, 'slow', { TMPDIR: project.elsewhere }), signal);
    expect(globSync('dsp-[0-9]*/*', { cwd: project.elsewhere })).toEqual([]);
    const search = ['-rl', 'made-up-secret', project.elsewhere, join(project.folder, 'results')];
    expect((await execa('grep', search, { reject: false })).stdout).toBe('');
  });
});

test.runIf(hasDatabases())('no process of an init script is left after SIGKILL', full, async () => {
  mkdirSync(join(project.folder, 'init'));
  project.write('init/slow.sh', 'setsid sleep 600 & touch started; sleep 600');
  const env = { INIT: 'init', XDG_CACHE_HOME: project.elsewhere };
  await interrupt(dsp('record', 'user', env), 'SIGKILL');
});

async function freePort(): Promise<string> {
  await using server = await listen(anyPort);
  return portOf(server);
}
