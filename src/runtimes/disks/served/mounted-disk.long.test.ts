/** A mounted disk, compared with a plain folder of this host. */
import * as fs from 'node:fs';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, test } from 'vitest';
import { canServeDisks, mountedDisk } from '../../../../test/support/served-disk.ts';
import { scaled } from '../../../../test/support/size.ts';
import { type Random, seededRandom } from '../../../core/random.ts';

const names = ['a', 'b', 'c', 'folder', 'folder/a', 'folder/b', 'folder/sub', 'folder/sub/a'];

/** One operation with its arguments drawn, to be carried out in any folder. */
type Operation = (folder: string) => unknown;

const draws: Readonly<Record<string, (random: Random) => Operation>> = {
  write(random) {
    const name = random.pick(names);
    const text = randomText(random);
    const flag = random.pick(['w', 'wx', 'a', 'ax', 'r+']);
    return (folder) => fs.writeFileSync(join(folder, name), text, { flag });
  },
  writeAt(random) {
    const name = random.pick(names);
    const text = randomText(random);
    const at = random.integer(0, 20_000);
    return (folder) => withFile(join(folder, name), 'r+', (fd) => fs.writeSync(fd, text, at));
  },
  truncate(random) {
    const name = random.pick(names);
    const length = random.integer(0, 20_000);
    return (folder) => fs.truncateSync(join(folder, name), length);
  },
  read(random) {
    const name = random.pick(names);
    return (folder) => fs.readFileSync(join(folder, name), 'utf8');
  },
  sync(random) {
    const name = random.pick(names);
    return (folder) => withFile(join(folder, name), 'r', (fd) => fs.fsyncSync(fd));
  },
  rename: twoNames((from, to) => fs.renameSync(from, to)),
  link: twoNames((from, to) => fs.linkSync(from, to)),
  copy: twoNames((from, to) => fs.copyFileSync(from, to)),
  symlink(random) {
    const target = random.pick(names);
    const name = random.pick(names);
    return (folder) => fs.symlinkSync(target, join(folder, name));
  },
  remove: oneName((path) => fs.unlinkSync(path)),
  removeFolder: oneName((path) => fs.rmdirSync(path)),
  makeFolder: oneName((path) => fs.mkdirSync(path)),
  list: oneName((path) => fs.readdirSync(path).toSorted()),
  chmod(random) {
    const name = random.pick(names);
    const mode = random.integer(0, 0o7777);
    return (folder) => fs.chmodSync(join(folder, name), mode);
  },
  chown(random) {
    const name = random.pick(names);
    const uid = random.integer(0, 9);
    const gid = random.integer(0, 9);
    return (folder) => fs.chownSync(join(folder, name), uid, gid);
  },
  setTimes(random) {
    const name = random.pick(names);
    const seconds = random.integer(0, 2_000_000_000) / 8;
    return (folder) => {
      fs.utimesSync(join(folder, name), seconds, seconds);
      return fs.statSync(join(folder, name)).mtimeMs;
    };
  },
};

function oneName(act: (path: string) => unknown): (random: Random) => Operation {
  return (random) => {
    const name = random.pick(names);
    return (folder) => act(join(folder, name));
  };
}

function twoNames(act: (from: string, to: string) => unknown): (random: Random) => Operation {
  return (random) => {
    const from = random.pick(names);
    const to = random.pick(names);
    return (folder) => act(join(folder, from), join(folder, to));
  };
}

const randomText = (random: Random): string =>
  random.pick(['x', 'yz', '0123456789']).repeat(random.integer(0, 1000));

function withFile<T>(path: string, flag: string, act: (fd: number) => T): T {
  const fd = fs.openSync(path, flag);
  try {
    return act(fd);
  } finally {
    fs.closeSync(fd);
  }
}

/** The result, or the error's code. */
function outcomeOf(operation: Operation, folder: string): unknown {
  try {
    return operation(folder);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}

/** Everything that can be seen in a folder, besides times and the sizes of folders. */
const contentOf = (folder: string): readonly unknown[] =>
  fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .toSorted()
    .map((name) => [name, lookAt(join(folder, name))]);

function lookAt(path: string): object {
  const stats = fs.lstatSync(path);
  const { mode, uid, gid, nlink, size } = stats;
  if (stats.isDirectory()) return { mode, uid, gid };
  const content = stats.isSymbolicLink() ? fs.readlinkSync(path) : fs.readFileSync(path, 'utf8');
  return { mode, uid, gid, nlink, size, content };
}

describe.runIf(canServeDisks())('a mounted disk', () => {
  test('behaves like a plain folder under random operations', async () => {
    await using mounted = await mountedDisk('plain');
    const plain = mkdtempSync(join(tmpdir(), 'dsp-plain-'));
    try {
      for (let seed = 0; seed < scaled(40); seed++) {
        const random = seededRandom(`plain-${seed}`);
        const folders = [plain, mounted.inside].map((folder) => join(folder, `${seed}`));
        for (const folder of folders) fs.mkdirSync(folder);
        for (let step = 0; step < 200; step++) {
          const name = random.pick(Object.keys(draws));
          const operation = draws[name]!(random);
          const at = `seed ${seed}, step ${step}: ${name}`;
          const [expected, found] = folders.map((folder) => [at, outcomeOf(operation, folder)]);
          expect(found).toEqual(expected);
        }
        const [expected, found] = folders.map(contentOf);
        expect(found).toEqual(expected);
      }
    } finally {
      rmSync(plain, { recursive: true, force: true });
    }
  });

  test('holds a database that maps its files and locks them', async () => {
    await using mounted = await mountedDisk('database');
    const path = join(mounted.inside, 'db');
    const databases = [new DatabaseSync(path), new DatabaseSync(path, { timeout: 1000 })];
    databases[0]!.exec('pragma journal_mode = wal; create table t (n integer primary key)');
    for (let n = 0; n < 200; n++) databases[n % 2]!.exec(`insert into t values (${n})`);
    databases[0]!.exec('begin immediate');
    expect(() => databases[1]!.exec('pragma busy_timeout = 0; insert into t values (999)')).toThrow(
      'locked',
    );
    databases[0]!.exec('rollback');
    expect(databases[1]!.prepare('select count(*) as n from t').get()).toEqual({ n: 200 });
    for (const each of databases) each.close();
  });
});
