/** What programs find on a mounted disk after its faults, through the operating system's cache. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { hasProgram } from '../../../../test/support/needs.ts';
import {
  canServeDisks,
  type DiskForTests,
  mountedDisk,
} from '../../../../test/support/served-disk.ts';

describe.runIf(canServeDisks())('a served disk', () => {
  let mounted: DiskForTests;
  beforeEach(async () => void (mounted = await mountedDisk('faults')));
  afterEach(() => mounted[Symbol.asyncDispose]());

  const at = (name: string): string => join(mounted.inside, name);

  function write(name: string, text: string, { flags = 'w', sync = false } = {}): void {
    const file = fs.openSync(at(name), flags);
    fs.writeSync(file, text);
    if (sync) fs.fsyncSync(file);
    fs.closeSync(file);
  }

  async function losePower(): Promise<void> {
    await mounted.disk.losePower();
    await mounted.disk.open();
  }

  test('keeps what was synced in a power failure, and loses a part of the rest', async () => {
    write('log', 'synced', { sync: true });
    write('log', 'x'.repeat(100_000), { flags: 'a' });
    await mounted.disk.losePower('torn');
    await mounted.disk.open();
    expect(fs.readFileSync(at('log'), 'utf8')).toBe('synced'.padEnd(24 * 4096, 'x'));
  });

  test.runIf(hasProgram('python', 'python3')).each([
    ['all-kept', 'new'],
    ['data-lost', 'old'],
  ])('has in the state %s the %s content of a killed mapping', async (state, left) => {
    write('mapped', 'old', { sync: true });
    const program = [
      'import mmap, os, sys',
      'memory = mmap.mmap(os.open(sys.argv[1], os.O_RDWR), 0)',
      'memory.write(b"new")',
      'os.kill(os.getpid(), 9)',
    ].join('\n');
    expect(spawnSync('python3', ['-c', program, at('mapped')]).signal).toBe('SIGKILL');
    await mounted.disk.losePower(state);
    await mounted.disk.open();
    expect(fs.readFileSync(at('mapped'), 'utf8')).toBe(left);
  });

  test('is in use once a server writes to it after its startup', async () => {
    const isUsed = async () => (await mounted.disk.activity()).isUsed;
    for (let starts = 0; starts < 2; starts++) {
      write('pid', '1');
      await mounted.disk.ready();
      expect(await isUsed()).toBe(false);
      await losePower();
    }
    await mounted.disk.ready();
    write('log', 'data');
    await losePower();
    expect(await isUsed()).toBe(true);
  });

  test('counts the operations that its faults affect', async () => {
    write('log', 'data');
    await mounted.disk.slow(1);
    await mounted.disk.fail({ of: 'sync', lasting: false });
    await mounted.disk.fill(true);
    expect((await mounted.disk.activity()).hits).toEqual({ error: 0, full: 0, slow: 0 });
    expect(() => write('log', 'more', { flags: 'a' })).toThrow('ENOSPC');
    expect(() => write('log', 'over', { flags: 'r+', sync: true })).toThrow('EIO');
    expect((await mounted.disk.activity()).hits).toEqual({ error: 1, full: 1, slow: 1 });
  });

  test('keeps what a program writes to a file that it opened for synchronous writes', async () => {
    const { O_CREAT, O_DSYNC, O_WRONLY } = fs.constants;
    const file = fs.openSync(at('log'), O_CREAT | O_DSYNC | O_WRONLY);
    for (let i = 0; i < 20; i++) fs.writeSync(file, 'x'.repeat(1000));
    fs.closeSync(file);
    await losePower();
    expect(fs.statSync(at('log')).size).toBe(20_000);
  });

  test('may undo a renaming, unless a new file was synced afterwards', async () => {
    const found = new Set<string>();
    for (let i = 0; i < 20; i++) {
      write('new', `${i}`, { sync: true });
      fs.renameSync(at('new'), at('current'));
      if (i % 2 === 1) write('other', '', { sync: true });
      await losePower();
      const isKept =
        fs.existsSync(at('current')) && fs.readFileSync(at('current'), 'utf8') === `${i}`;
      found.add(`${i % 2 === 1 ? 'synced' : 'unsynced'}: ${isKept}`);
    }
    expect([...found].toSorted()).toEqual(['synced: true', 'unsynced: false', 'unsynced: true']);
  });

  test('shows damage to programs that had read the file, until it is repaired', async () => {
    for (let i = 0; i < 5; i++) write('log', 'x'.repeat(1000), { flags: 'a', sync: true });
    const before = fs.readFileSync(at('log'));
    expect(await mounted.disk.damage()).toMatch(/^bit \d+ of \/log$/);
    await mounted.disk.open();
    expect(fs.readFileSync(at('log'))).not.toEqual(before);
    await mounted.disk.repair();
    await mounted.disk.open();
    expect(fs.readFileSync(at('log'))).toEqual(before);
  });

  test('refuses longer files while it is full, and takes them afterwards', async () => {
    write('log', 'x'.repeat(1000));
    await mounted.disk.fill(true);
    expect(() => write('log', 'more', { flags: 'a' })).toThrow('ENOSPC');
    expect(() => write('log', 'over', { flags: 'r+' })).not.toThrow();
    expect(fs.statfsSync(mounted.inside).bavail).toBe(0);
    await mounted.disk.fill(false);
    write('log', 'more', { flags: 'a' });
    expect(fs.statSync(at('log')).size).toBe(1004);
  });

  test('writes a small file whole or not at all when it is full', async () => {
    write('hint', '');
    await mounted.disk.fill(true);
    expect(() => write('hint', 'x'.repeat(34))).toThrow('ENOSPC');
    expect(fs.statSync(at('hint')).size).toBe(0);
  });

  test.each([
    [5000, 3],
    [4096, 4096],
    [100, 10_000],
  ])('does not show a refused write at %i of %i bytes to readers', async (start, length) => {
    write('sparse', '');
    fs.truncateSync(at('sparse'), 20_000);
    await mounted.disk.fill(true);
    // First without the file in the cache, then with it.
    for (let round = 0; round < 3; round++) {
      const file = fs.openSync(at('sparse'), 'r+');
      expect(() => fs.writeSync(file, 'x'.repeat(length), start)).toThrow('ENOSPC');
      fs.closeSync(file);
      expect(fs.readFileSync(at('sparse')).includes('x')).toBe(false);
    }
  });

  test('has what is put into its folder at the next start, and leaves its files there', async () => {
    write('data', 'of the server');
    fs.writeFileSync(join(mounted.below, 'settings'), 'of the configuration');
    await mounted.disk.open();
    expect(fs.readFileSync(at('settings'), 'utf8')).toBe('of the configuration');
    await mounted.disk.keep();
    expect(fs.readdirSync(mounted.below).toSorted()).toEqual(['data', 'settings']);
    expect(fs.readFileSync(join(mounted.below, 'data'), 'utf8')).toBe('of the server');
  });

  test('keeps the owner and the permissions that a server gives to its data folder', async () => {
    fs.chownSync(mounted.inside, 999, 999);
    fs.chmodSync(mounted.inside, 0o700);
    await mounted.disk.repair();
    await mounted.disk.open();
    await losePower();
    expect(fs.statSync(mounted.inside)).toMatchObject({ uid: 999, gid: 999, mode: 0o40700 });
  });

  test('lets another user write what its permissions allow, and nothing else', () => {
    fs.chmodSync(mounted.inside, 0o755);
    fs.mkdirSync(at('theirs'));
    fs.chownSync(at('theirs'), 65_534, 65_534);
    const script = `cd ${mounted.below}; umask 222; echo x >theirs/read-only; touch ours`;
    const user = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];
    const [file, ...args] = [...mounted.prefix, ...user, 'sh', '-c', script];
    const { stderr } = spawnSync(file, args, { encoding: 'utf8' });
    expect(stderr).toContain('Permission denied');
    expect(fs.readdirSync(mounted.inside)).toEqual(['theirs']);
    expect(fs.readFileSync(at('theirs/read-only'), 'utf8')).toBe('x\n');
  });
});
