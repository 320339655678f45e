/** The developer's own database is a listener that counts connections, by TCP and by socket. */
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test } from 'vitest';
import { hasDatabases } from '../support/database-project.ts';
import { launcher } from '../support/dsp.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const full = { tags: 'full' };

let project: OwnProject;
let own: { url: string; address: string; socket: string; connections: number };

beforeEach(async () => {
  project = await ownProject([]);
  cpSync('test/fixtures/own-database', project.folder, { recursive: true });
  mkdirSync(join(project.folder, 'init'));
  const socket = join(project.elsewhere, '.s.PGSQL.5432');
  const servers = [{ host: '127.0.0.1', port: 0 }, { path: socket }].map((at) =>
    createServer((connection) => {
      own.connections++;
      connection.destroy();
    }).listen(at),
  );
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const address = `127.0.0.1:${(servers[0]!.address() as AddressInfo).port}`;
  own = { url: `postgres://me@${address}/shop`, address, socket, connections: 0 };
  return () => {
    for (const server of servers) server.close();
    project[Symbol.dispose]();
  };
});

const dspTest = (flags: string, env: Record<string, string> = {}, user = ['env']) =>
  execa(
    user[0]!,
    [
      ...user.slice(1),
      process.execPath,
      launcher,
      ...`test --config dsp.config.mjs ${flags}`.trim().split(' '),
    ],
    {
      cwd: project.folder,
      reject: false,
      all: true,
      env: { CI: 'true', NO_COLOR: '1', TMPDIR: project.elsewhere, ...env },
    },
  );

function withoutNftables(): Record<string, string> {
  const script = '#!/bin/sh\necho "nft: not found" >&2; exit 127\n';
  writeFileSync(join(project.elsewhere, 'nft'), script, { mode: 0o755 });
  return { PATH: `${project.elsewhere}:${process.env['PATH']}` };
}

const withSocket = () => ({ TARGETS: JSON.stringify([[5432, 'db'], [own.socket]]) });

/** Only its last line has to work. */
const writeInitScript = () =>
  project.write(
    'init/init.sh',
    `psql ${own.url} -c '' || psql -h ${project.elsewhere} -p 5432 -c '' || true
    psql "\${DATABASE_URL:-postgres}" -c 'CREATE TABLE charges ()'`,
  );

describe.runIf(hasDatabases() && hasNetworks && hasUserNamespaces())("the user's database", () => {
  describe.each([
    ['this user', ['env']],
    ['a plain user', asUser],
  ])('as %s', (_, user) => {
    test('is refused in .env on a host without nftables', async () => {
      project.write('.env', `DATABASE_URL=${own.url}`);
      const { exitCode, all } = await dspTest('', withoutNftables(), user);
      expect([exitCode, own.connections], all).toEqual([64, 0]);
      expect(all).toContain(`DATABASE_URL from .env points to ${own.address}`);
    });

    test('is out of reach of an isolated service and init script', async () => {
      project.write('.env', `DATABASE_URL=${own.url}`);
      writeInitScript();
      const { exitCode, all } = await dspTest('', withSocket(), user);
      expect([exitCode, own.connections], all).toEqual([0, 0]);
    });
  });

  test.each(['process', 'sim'])('is not inherited from the shell under %s', async (runtime) => {
    writeInitScript();
    const env = { ...withoutNftables(), DATABASE_URL: own.url };
    const { exitCode, all } = await dspTest(`--runtime ${runtime}`, env);
    expect([exitCode, own.connections], all).toEqual([0, 0]);
  });

  test('is used where the configuration names it', async () => {
    project.write('.env', `DATABASE_URL=${own.url}`);
    const env = { ...withSocket(), OUTSIDE: `${own.address},${own.socket}` };
    const { exitCode, all } = await dspTest('', env);
    expect([exitCode, own.connections], all).toEqual([0, 2]);
  });

  test('is refused in an init script that has a network', full, async () => {
    writeInitScript();
    const { exitCode, all } = await dspTest('', { OUTSIDE: '127.0.0.1:9' });
    expect([exitCode, own.connections], all).toEqual([64, 0]);
    expect(all).toContain('init/init.sh is not isolated');
  });

  test.each(['process', 'sim'])(
    'an unused database role ends a %s run early',
    full,
    async (runtime) => {
      const { exitCode, all } = await dspTest(`--runtime ${runtime}`, { TARGETS: '[]' });
      expect(exitCode, all).toBe(2);
      expect(all).toContain('no role connected to db');
      const history = readFileSync(join(project.folder, 'results/latest/history.jsonl'), 'utf8');
      expect(history).not.toContain('"f":"load"');
    },
  );

  test('a service may connect shortly after the first trial', full, async () => {
    const { exitCode, all } = await dspTest('--runtime sim', { DELAY_MS: '3000' });
    expect(exitCode, all).toBe(0);
  });
});
