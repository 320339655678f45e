import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack, type Header } from 'tar-stream';
import { beforeEach, expect, test } from 'vitest';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { archiveLimits, packFolder, unpackFolder } from './archive.ts';

const log = Array.from({ length: 50_000 }, (_, line) => line).join('\n');
let from: string;
let to: string;
beforeEach(() => {
  const folder = temporaryFolder();
  [from, to] = [join(folder.path, 'from'), join(folder.path, 'to')];
  mkdirSync(join(from, 'nodes/n1'), { recursive: true });
  writeFileSync(join(from, 'nodes/n1/stderr.log'), log);
  writeFileSync(join(from, 'dsp.log'), '');
  return () => folder[Symbol.dispose]();
});

test('data files survive a round trip; links and HTML pages are dropped', async () => {
  writeFileSync(join(from, 'report.html'), '');
  symlinkSync('dsp.log', join(from, 'link.log'));
  symlinkSync('nodes', join(from, 'linked'));
  await unpackFolder(await packFolder(from), to);
  expect(readdirSync(to)).toEqual(['dsp.log', 'nodes']);
  expect(readFileSync(join(to, 'nodes/n1/stderr.log'), 'utf8')).toBe(log);
});

test.each([
  [{ megabytes: 0.1 }, 'more than 0.1 MB'],
  [{ files: 1 }, 'more than 1 files'],
])('both sides keep the limit %j', async (limit, why) => {
  const limits = { ...archiveLimits, ...limit };
  await expect(packFolder(from, limits)).rejects.toThrow(why);
  await expect(unpackFolder(await packFolder(from), to, limits)).rejects.toThrow(why);
});

test('a folder that does not compress enough is not sent', async () => {
  const limits = { ...archiveLimits, packedMegabytes: 0.01 };
  await expect(packFolder(from, limits)).rejects.toThrow('0.01 MB when compressed');
});

test.each([0, 5, 50_000, -1])('an archive that ends at byte %i is refused', async (end) => {
  await expect(unpackFolder((await packFolder(from)).subarray(0, end), to)).rejects.toThrow(/./);
});

test.each<Partial<Header> & { name: string }>([
  { name: '../beside.log' },
  { name: 'nodes/../../beside.log' },
  { name: '/absolute.log' },
  { name: 'report.html' },
  { name: 'regression.test.ts' },
  { name: 'dsp.log', type: 'symlink', linkname: '../from/dsp.log' },
])('the entry %j is refused', async (header) => {
  const tar = pack();
  tar.entry(header, '');
  tar.finalize();
  await expect(unpackFolder(gzipSync(await buffer(tar)), to)).rejects.toThrow('not a data file');
  expect(readdirSync(join(to, '..'))).toEqual(['from']);
});
