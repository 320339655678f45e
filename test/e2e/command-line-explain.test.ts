/** `dsp explain`, as a user runs it. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { dsp, isolatedFolder, launcher } from '../support/dsp.ts';
import { execa } from 'execa';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

test('it names a page that exists, and does not load the configuration', async () => {
  writeFileSync(join(folder, 'dsp.config.ts'), "throw new Error('loaded');");
  const args = [launcher, 'explain', 'lost-reply:api:db'];
  const { stdout, stderr } = await execa(process.execPath, args, { cwd: folder });
  expect(stderr).toBe('');
  expect(stdout).toMatch(/^lost-reply:api:db \(step\)\n {2}`db` executes the requests of `api`/);
  expect(existsSync(/manual +([^#\s]+)/.exec(stdout)![1]!)).toBe(true);
});

test('a name of two words prints each of its meanings, without Markdown links', async () => {
  const { stdout } = await dsp('explain lost write');
  expect(stdout.match(/^lost-write \(finding of /gm)).toHaveLength(2);
  expect(stdout).not.toContain('](');
});

test('without a name it lists the kinds, and with a kind its names', async () => {
  expect((await dsp('explain')).stdout).toMatch(/\d+ steps .*\d+ findings .*\d+ promises /s);
  expect(JSON.parse((await dsp('explain promises --json')).stdout)).toEqual({
    promises: expect.arrayContaining(['durability', 'hung-disk']),
  });
});

test('a misspelt name exits with 64', async () => {
  const { exitCode, stdout, stderr } = await dsp('explain G1d');
  expect({ exitCode, stdout }).toEqual({ exitCode: 64, stdout: '' });
  expect(stderr).toMatch(/did you mean G1c, G1a, G1b\?/);
});
