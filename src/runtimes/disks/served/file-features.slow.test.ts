/** Extended attributes, `O_TMPFILE`, `O_DSYNC` and mappings, on a served disk and on ext4. */
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { hasExt4, newExt4 } from '../../../../test/support/ext4.ts';
import { hasProgram } from '../../../../test/support/needs.ts';
import { canServeDisks, mountedDisk } from '../../../../test/support/served-disk.ts';
import { lossText } from '../../../core/faults/fault-effect.ts';

const prelude = `
import ctypes, errno, mmap, sys, time
from os import *
makedirs(sys.argv[1], exist_ok=True); chdir(sys.argv[1])
top, libc, far = open('.', O_RDONLY), ctypes.CDLL(None, use_errno=True), 4 << 20
def file(name='file', flags=0): return open(name, O_RDWR | O_CREAT | flags)
def unnamed(): t = open('.', O_RDWR | O_TMPFILE); write(t, b'new'); return t
def name(t): link(f'/proc/self/fd/{t}', 'named', dst_dir_fd=top)
def error(call, *args):
    try: call(*args)
    except OSError as e: return errno.errorcode[e.errno]
def xattrs(path='file'): return ' '.join(f'{n}={getxattr(path, n).decode()}' for n in sorted(listxattr(path)))
def ends(): return (pread(file(), 3, 0) + b' ' + pread(file(), 3, far)).decode()
def named(): return pread(file('named'), 3, 0).decode() if path.exists('named') else 'missing'
# Builds of Python for an old C library lack os.RWF_DSYNC, so this calls pwritev2 directly.
RWF_DSYNC = 2
class Iovec(ctypes.Structure):
    _fields_ = [('base', ctypes.c_char_p), ('size', ctypes.c_size_t)]
def pwrite_dsync(fd, data, offset):
    iovec = Iovec(data, len(data))
    written = libc.pwritev2(fd, ctypes.byref(iovec), 1, ctypes.c_long(offset), RWF_DSYNC)
    assert written == len(data)
`;
const setUp = `f = file(); pwrite(f, b'old', 0); pwrite(f, b'old', far); setxattr(f, 'user.a', b'old'); fsync(f); fsync(top)`;

const python = async (folder: string, ...lines: string[]): Promise<string> =>
  (await execa('python3', ['-c', [prelude, ...lines].join('\n'), folder])).stdout;

/** The steps, an expression to print after a power failure, and its value. */
type Case = readonly [steps: string, probe: string, left: string];

const set = `setxattr(f, 'user.a', b'new')`;
const bothEnds = (flag: string): string =>
  `pwrite(f, b'new', 0); pwrite(file(flags=${flag}), b'new', far)`;
const cases: readonly Case[] = [
  [set, 'xattrs()', 'user.a=old'],
  [`${set}; fdatasync(f)`, 'xattrs()', 'user.a=old'],
  [`${set}; fsync(f)`, 'xattrs()', 'user.a=new'],
  [`${set}; libc.syncfs(f)`, 'xattrs()', 'user.a=new'],
  [`${set}; fsync(file('other'))`, 'xattrs()', 'user.a=new'],
  [`removexattr(f, 'user.a')`, 'xattrs()', 'user.a=old'],
  [`setxattr(top, 'user.b', b''); fsync(top)`, `xattrs('.')`, 'user.b='],
  ['t = unnamed(); fsync(t); name(t)', 'named()', 'missing'],
  ['t = unnamed(); name(t); fsync(top)', 'named()', ''],
  ['t = unnamed(); fsync(t); name(t); fsync(top)', 'named()', 'new'],
  ['t = unnamed(); libc.syncfs(t); name(t); fsync(top)', 'named()', 'new'],
  [bothEnds('O_DSYNC'), 'ends()', 'old new'],
  [bothEnds('O_SYNC'), 'ends()', 'old new'],
  [`${bothEnds('O_DSYNC')}; fdatasync(f)`, 'ends()', 'new new'],
  [`pwrite(f, b'new', 0); pwrite_dsync(f, b'new', far)`, 'ends()', 'old new'],
  [`pwrite(f, b'new', 0); pwrite(file(flags=O_DSYNC), b'x', 9)`, 'ends()', 'new old'],
  [`pwrite(file(flags=O_DSYNC), b'new ' * (far // 4 + 1), 0)`, 'ends()', 'new new'],
  [
    `m = mmap.mmap(f, 0); libc.syncfs(f); time.sleep(1); m[:3] = b'new'; libc.syncfs(f)`,
    'ends()',
    'new old',
  ],
];

/** Statements, and what they print. */
const calls: readonly (readonly [string, string])[] = [
  [`print(error(getxattr, f, 'user.b'), error(removexattr, f, 'user.b'))`, 'ENODATA ENODATA'],
  [`print(error(setxattr, f, 'user.a', b'', XATTR_CREATE))`, 'EEXIST'],
  [`print(error(setxattr, f, 'user.b', b'', XATTR_REPLACE))`, 'ENODATA'],
  [`print(error(setxattr, f, 'other.b', b''))`, 'ENOTSUP'],
  [`print(libc.fgetxattr(f, b'user.a', None, 0), libc.flistxattr(f, None, 0))`, '3 7'],
  [
    `v = bytes(range(256)) * 4; setxattr(f, 'user.é', v); print(getxattr(f, 'user.é') == v)`,
    'True',
  ],
  [`t = unnamed(); print(fstat(t).st_nlink, listdir())`, `0 ['file']`],
  [`name(t); print(fstat(t).st_nlink, named())`, '1 new'],
  [`chmod(f, 0o6777); chown(f, 1, 1); print(oct(fstat(f).st_mode))`, '0o100777'],
  [`chmod(f, 0o6777); write(f, b'x'); print(oct(fstat(f).st_mode))`, '0o106777'],
  [`chmod(t, 0o6777); setuid(2); write(t, b'x'); print(oct(fstat(t).st_mode))`, '0o100777'],
];

async function expectCalls(top: string): Promise<void> {
  const output = await python(join(top, 'calls'), setUp, ...calls.map(([code]) => code));
  expect(output.split('\n')).toEqual(calls.map(([, printed]) => printed));
}

/** Any program of this host may call `sync` meanwhile, so a loss is looked for more than once. */
async function expectLeft(left: string, round: (folder: string) => Promise<string>): Promise<void> {
  const isLoss = /old|missing|^$/.test(left);
  let found = await round('0');
  for (const folder of isLoss ? ['1', '2'] : []) if (found !== left) found = await round(folder);
  expect(found).toBe(left);
}

const hasPython = hasProgram('python', 'python3');

describe.runIf(canServeDisks() && hasPython && hasProgram('perl', 'perl'))('a served disk', () => {
  const manyPages: Case = [
    `g = file('big'); ftruncate(g, 48 << 20); pwrite(f, b'new', 0); m = mmap.mmap(g, 0); m[::4096] = b'x' * 12288; time.sleep(0.5)`,
    'ends()',
    'old old',
  ];

  test.each([...cases, manyPages])('after %s, %s is "%s"', async (steps, probe, left) => {
    await using mounted = await mountedDisk('features');
    await expectLeft(left, async (folder) => {
      await python(join(mounted.inside, folder), setUp, steps);
      await mounted.disk.losePower('all-lost');
      await mounted.disk.open();
      return python(join(mounted.inside, folder), `print(${probe})`);
    });
  });

  test('gives the results and errors of ext4', async () => {
    await using mounted = await mountedDisk('calls');
    await expectCalls(mounted.inside);
  });

  test('names a lost attribute with its file', async () => {
    await using mounted = await mountedDisk('named');
    await python(mounted.inside, setUp, `setxattr(f, 'user.b', b'')`);
    const { changes } = await mounted.disk.losePower('names-lost');
    expect(changes).toMatchObject([{ file: 'file#user.b', kind: 'name-lost' }]);
  });

  test('says so if a sync of the whole disk came before a power loss', async () => {
    await using mounted = await mountedDisk('seen');
    await python(mounted.inside, setUp, 'libc.syncfs(f)');
    expect(lossText([await mounted.disk.losePower()])).toContain('a sync of the whole disk');
  });

  test('says so if many mapped pages came with what it took for a syncfs', async () => {
    await using mounted = await mountedDisk('assumed');
    await python(mounted.inside, setUp, 'libc.syncfs(f)');
    expect(await mounted.disk.losePower()).not.toHaveProperty('assumesSyncfs');
    await mounted.disk.open();
    await python(mounted.inside, setUp, manyPages[0], 'libc.syncfs(f)');
    expect(await mounted.disk.losePower()).toHaveProperty('assumesSyncfs');
  });

  test('imports attributes durably, and exports them', async () => {
    await using mounted = await mountedDisk('copied');
    await python(join(mounted.below, 'a'), setUp);
    await mounted.disk.open();
    await mounted.disk.losePower('all-lost');
    await mounted.disk.open();
    await python(join(mounted.inside, 'a'), `setxattr('file', 'user.b', b'')`);
    await mounted.disk.keep();
    expect(await python(join(mounted.below, 'a'), 'print(xattrs())')).toBe('user.a=old user.b=');
  });
});

describe.runIf(hasExt4() && hasPython)('ext4', () => {
  test.each(cases)('after %s, %s is "%s"', async (steps, probe, left) => {
    await using ext4 = await newExt4();
    await expectLeft(left, async (folder) => {
      await python(join(ext4.inside, folder), setUp, steps);
      await using after = await ext4.afterPowerLoss();
      return await python(join(after.inside, folder), `print(${probe})`);
    });
  });

  test('gives the expected results and errors', async () => {
    await using ext4 = await newExt4();
    await expectCalls(ext4.inside);
  });
});
