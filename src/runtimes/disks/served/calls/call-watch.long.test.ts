/** Failed and held calls as a program meets them, through the operating system's cache. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  canServeDisks,
  type DiskForTests,
  mountedDisk,
} from '../../../../../test/support/served-disk.ts';
import { diskCallName, parseDiskCall } from '../../../../core/faults/crash-point.ts';

describe.runIf(canServeDisks())('the calls to a served disk', () => {
  let mounted: DiskForTests;
  const at = (name: string): string => join(mounted.inside, name);
  const log = (): string => at('wal/1.log');
  const content = 'x'.repeat(8192);

  beforeEach(async () => {
    mounted = await mountedDisk('calls', { watchesReads: true });
    fs.mkdirSync(at('wal'));
    fs.writeFileSync(log(), content, { flush: true });
    await mounted.disk.ready();
    fs.readFileSync(log());
  });
  afterEach(() => mounted[Symbol.asyncDispose]());

  async function failNext(name: string, dropsWrites = true): Promise<void> {
    mounted.disk.failAt(parseDiskCall(name)!, dropsWrites).catch(() => {});
    await mounted.disk.activity();
  }

  async function callsDuring(work: () => unknown): Promise<string[]> {
    const before = new Set((await mounted.disk.calls()).map((call) => JSON.stringify(call)));
    work();
    const after = await mounted.disk.calls();
    return after.filter((call) => !before.has(JSON.stringify(call))).map(diskCallName);
  }

  test('are seen in each start, although the kernel has cached the file', async () => {
    for (let start = 0; start < 2; start++) {
      await mounted.disk.open();
      expect(await callsDuring(() => fs.closeSync(fs.openSync(log(), 'r')))).toEqual([
        'open:wal/*.log',
      ]);
      expect(await callsDuring(() => fs.existsSync(log()))).toContain('stat:wal/*.log');
      expect(await callsDuring(() => fs.readFileSync(log()))).toContain('read:wal/*.log');
      await mounted.disk.ready();
    }
  });

  test('follow an open file through renames and links', async () => {
    const file = fs.openSync(log(), 'a');
    const write = (): Promise<string[]> => callsDuring(() => fs.writeSync(file, 'x'));
    fs.renameSync(at('wal'), at('old'));
    expect(await write()).toEqual(['write:old/*.log']);
    fs.linkSync(at('old/1.log'), at('kept'));
    fs.unlinkSync(at('old/1.log'));
    expect(await write()).toEqual(['write:kept']);
    fs.unlinkSync(at('kept'));
    expect(await write()).toEqual([]);
    fs.closeSync(file);
  });

  test.each<[string, () => unknown]>([
    ['open:wal/*.log', () => fs.readFileSync(log())],
    ['stat:wal/*.log', () => fs.statSync(log())],
    ['stat:wal/', () => fs.statSync(at('wal'))],
    ['read:wal/*.log', () => fs.readFileSync(log())],
    ['open:wal/', () => fs.readdirSync(at('wal'))],
    ['read:wal/', () => fs.readdirSync(at('wal'))],
    ['create:wal/*.log', () => fs.writeFileSync(at('wal/2.log'), '')],
    ['write:wal/*.log', () => fs.writeFileSync(log(), 'y', { flag: 'r+' })],
    ['truncate:wal/*.log', () => fs.truncateSync(log())],
    ['rename:wal/*.log', () => fs.renameSync(log(), at('other'))],
  ])('%s fails once, without an effect', async (name, call) => {
    await failNext(name);
    // The cache is emptied in the background.
    await vi.waitFor(() => expect(call).toThrow('EIO'), 5000);
    expect(fs.readFileSync(log(), 'utf8')).toBe(content);
    expect(call).not.toThrow();
  });

  test('fail for the server, and not for its start script', async () => {
    await failNext('stat:wal/*.log');
    await mounted.disk.open();
    expect(spawnSync('sh', ['-c', 'test -f "$0"', log()]).status).toBe(0);
    expect(fs.existsSync(log())).toBe(false);
  });

  test.each([
    [true, '\0B\0d'],
    [false, 'aBcd'],
  ])('a failed sync loses what is not written again: %s', async (dropsWrites, left) => {
    await failNext('sync:wal/*.log', dropsWrites);
    const file = fs.openSync(log(), 'r+');
    fs.writeSync(file, 'abc', content.length);
    expect(() => fs.fsyncSync(file)).toThrow('EIO');
    fs.writeSync(file, 'B', content.length + 1);
    fs.writeSync(file, 'd', content.length + 3);
    fs.fsyncSync(file);
    fs.closeSync(file);
    expect(fs.readFileSync(log(), 'utf8')).toBe(`${content}aBcd`);
    await mounted.disk.open();
    expect(fs.readFileSync(log(), 'utf8')).toBe(`${content}${left}`);
  });

  test.each([
    ['released', 'y'],
    ['killed', ''],
  ])('a held write ends when it is %s', async (ending, added) => {
    const holding = mounted.disk.holdAt({ call: 'write', files: 'wal/*.log' });
    await mounted.disk.activity();
    const writer = spawn('sh', ['-c', 'printf y >> "$0"', log()]);
    const exit = once(writer, 'exit');
    expect(await holding).toBe(true);
    fs.writeFileSync(at('other'), 'not held');
    expect(fs.statSync(log()).size).toBe(content.length);
    if (ending === 'killed') writer.kill('SIGKILL');
    else await mounted.disk.releaseCalls();
    await exit;
    await mounted.disk.open();
    expect(fs.readFileSync(log(), 'utf8')).toBe(`${content}${added}`);
  });
});
