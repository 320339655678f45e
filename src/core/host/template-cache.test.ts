import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { cachedTemplate, evict } from './template-cache.ts';

let cache: string;
let builds: number;
beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), 'dsp-test-'));
  builds = 0;
});
afterEach(() => rmSync(cache, { recursive: true, force: true }));

async function build(folder: string): Promise<void> {
  mkdirSync(folder);
  writeFileSync(join(folder, `build-${++builds}`), '');
}

const templateOf = (inputs: unknown): Promise<string> => cachedTemplate('db', inputs, build, cache);

test('a template is built once for the same inputs, and again for others', async () => {
  const first = await templateOf({ version: 1 });
  expect([await templateOf({ version: 1 }), builds]).toEqual([first, 1]);
  expect(await templateOf({ version: 2 })).not.toBe(first);
});

test('concurrent builds end with one complete template', async () => {
  const [first, second] = await Promise.all([templateOf(1), templateOf(1)]);
  expect([second, builds]).toEqual([first, 2]);
  expect(readdirSync(cache)).toEqual([basename(first)]);
  expect(readdirSync(first)).toEqual(['build-1']);
});

test('a failed build leaves nothing', async () => {
  const failing = (folder: string) => build(folder).then(() => Promise.reject(new Error('no')));
  await expect(cachedTemplate('db', 1, failing, cache)).rejects.toThrow('no');
  expect(readdirSync(cache)).toEqual([]);
});

test('templates beyond eight are removed, unless a run may still need them', async () => {
  for (let version = 0; version < 10; version++) await templateOf(version);
  expect(readdirSync(cache)).toHaveLength(10);
  evict(cache, statSync(cache).ctimeMs + 24 * 3_600_000);
  expect(readdirSync(cache)).toHaveLength(8);
});
