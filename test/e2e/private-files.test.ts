/** A service and its migration write to the checkout and to mounts, and the originals stay. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { noServedDisks } from '../../src/runtimes/disks/served/no-disks.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests, leftInDocker } from '../support/docker.ts';
import { launcher } from '../support/dsp.ts';
import { serviceImage } from '../support/ledger-project.ts';
import { isAvailable } from '../support/needs.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const docker = await dockerForTests();
const hasDisks = isAvailable('disks', await noServedDisks());

async function checkout(): Promise<OwnProject> {
  const project = await ownProject([]);
  const { folder } = project;
  cpSync(new URL('../fixtures/private-files', import.meta.url), folder, { recursive: true });
  for (const name of ['data', 'no-nft', '../tmp']) mkdirSync(join(folder, name));
  writeFileSync(join(folder, 'no-nft/nft'), '#!/bin/sh\nexit 127\n', { mode: 0o755 });
  for (const name of ['data/ids', 'single.txt', 'obsolete.txt', '../elsewhere/ids'])
    project.write(name, 'mine\n');
  using database = new DatabaseSync(join(folder, 'dev.db'));
  database.exec('CREATE TABLE mine (id)');
  return project;
}

const contentOf = (folder: string): unknown[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !['results', 'node_modules', 'tmp'].includes(name))
    .map((entry) => [entry.isFile(), join(folder, entry.name)] as const)
    .map(([isFile, path]) => [path, isFile ? readFileSync(path, 'latin1') : contentOf(path)]);

async function expectUntouched(user: readonly string[], flags: string, hasNft = true) {
  using project = await checkout();
  const { folder } = project;
  const before = contentOf(dirname(folder));
  const [file, ...args] = [...user, process.execPath, launcher, 'test', '--json'];
  const env = {
    BASE: serviceImage,
    // The simulator refuses a SQLite file.
    SQLITE: flags.includes('sim') ? '' : 'yes',
    PATH: [...(hasNft ? [] : [join(folder, 'no-nft')]), process.env['PATH']].join(delimiter),
    TMPDIR: join(folder, '../tmp'),
  };
  const options = { cwd: folder, env, reject: false };
  const { stdout, stderr } = await execa(file, [...args, ...flags.split(' ')], options);
  const { checks = [] } = JSON.parse(stdout || '{}') as Partial<VerdictFile>;
  const once = checks.find(({ checker }) => checker === 'once');
  expect(once?.verdict, stderr).toEqual({ verdict: 'valid' });
  expect(contentOf(dirname(folder))).toEqual(before);
  const left = ['/', '/var', join(folder, 'results/latest')].flatMap((each) => readdirSync(each));
  expect(left.filter((name) => /^(dsp-test|\.copies)/.test(name))).toEqual([]);
  expect(readdirSync(env.TMPDIR, { recursive: true }).join()).not.toContain('.files');
  if (docker) expect(await leftInDocker(docker, folder)).toEqual([]);
}

describe.runIf(hasNetworks && hasUserNamespaces()).each([
  ['this user', [], []],
  ['a user without privileges', asUser, ['full']],
])('as %s, data survives a restart and changes no file', (_, user, tags) => {
  test.runIf(hasDisks)('of processes with faulty disks', { tags }, () =>
    expectUntouched(user, '--nemesis power-loss'),
  );

  test('of processes without nftables', { tags }, () =>
    expectUntouched(user, '--nemesis kill', false),
  );

  test.runIf(docker)('of containers', { tags }, () =>
    expectUntouched(user, '--nemesis kill --runtime docker'),
  );
});

test('simulated nodes have their mounts, and change no file', () =>
  expectUntouched([], '--nemesis kill --runtime sim'));
