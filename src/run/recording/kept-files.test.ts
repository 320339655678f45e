import * as fs from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { keepDisk, knownSecret } from './kept-disk.fixture.ts';

function withSecrets(data: string): void {
  const padding = Buffer.alloc(2 ** 20 - 5, 1);
  fs.writeFileSync(join(data, 'log'), Buffer.concat([padding, Buffer.from(knownSecret)]));
  fs.writeFileSync(join(data, 'settings'), '\0url=redis://ann:Zx81kQp0aa@db\n');
  fs.writeFileSync(join(data, 'tls'), '-----BEGIN EC PRIVATE KEY-----\n');
  fs.mkdirSync(join(data, `of-${knownSecret}`));
  fs.writeFileSync(join(data, `of-${knownSecret}/inner`), 'plain');
}

test('leaves out the files with a secret of the run, and keeps those with a suggestive name', () => {
  const { kept, files } = keepDisk((data) => {
    withSecrets(data);
    fs.writeFileSync(join(data, 'values'), '{"Session":"n1-5577006791947779410","password":"x1"}');
  });
  expect(files.leftOut.toSorted()).toEqual(['log', 'of-[secret-1]', 'settings', 'tls']);
  expect(fs.readdirSync(kept)).toEqual(['values']);
  expect(files.lacksAllFiles).toBe(false);
});

test('reports a disk of which no content is left', () => {
  expect(keepDisk(withSecrets).files.lacksAllFiles).toBe(true);
  expect(keepDisk(() => {}).files.lacksAllFiles).toBe(false);
});

test('--keep leaves out nothing', () => {
  expect(fs.readdirSync(keepDisk(withSecrets, true).kept)).toHaveLength(4);
});

test('keeps the links that stay inside, and no others', () => {
  const { kept, files } = keepDisk((data) => {
    fs.mkdirSync(join(data, 'a'));
    const targets = { up: '..', sibling: '../b', out: '../..', absolute: '/etc', chain: 'up/..' };
    for (const [name, target] of Object.entries(targets))
      fs.symlinkSync(target, join(data, 'a', name));
  });
  expect(fs.readdirSync(join(kept, 'a')).toSorted()).toEqual(['sibling', 'up']);
  expect(files.outwardLinks).toHaveLength(3);
});

test('keeps modes, times and empty folders, but no set-user-ID bit', () => {
  const { kept } = keepDisk((data) => {
    fs.mkdirSync(join(data, 'empty'), { mode: 0o700 });
    fs.utimesSync(join(data, 'empty'), 1000, 1000);
    fs.writeFileSync(join(data, 'key'), '', { mode: 0o400 });
    fs.writeFileSync(join(data, 'tool'), '');
    fs.chmodSync(join(data, 'tool'), 0o4755);
  });
  const modes = ['empty', 'key', 'tool'].map((name) => fs.statSync(join(kept, name)).mode & 0o7777);
  expect(modes).toEqual([0o700, 0o400, 0o755]);
  expect(fs.statSync(join(kept, 'empty')).mtimeMs).toBe(1_000_000);
});
