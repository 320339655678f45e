import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../core/random.ts';
import { SimulatedDisk } from '../disk.ts';
import { LinuxDisk } from './linux-disk.fixture.ts';
import type { Guarantees } from './metadata-journal.ts';

/** For each state on offer after the steps: the model that it needs, and the files. */
function statesAfter(
  files: Record<string, string>,
  steps: (disk: LinuxDisk) => void,
  guarantees?: Guarantees,
): Record<string, string> {
  const prepared = (): LinuxDisk => {
    const disk = new LinuxDisk(files, guarantees);
    steps(disk);
    return disk;
  };
  const left = (state: string): string => {
    const disk = prepared();
    const { model } = disk.losePower(state);
    const contents = Object.entries(disk.contents()).map(([path, runs]) => `${path}=${runs}`);
    return `${model}: ${contents.toSorted().join(', ')}`;
  };
  return Object.fromEntries(
    prepared()
      .states()
      .map(({ name }) => [name, left(name)]),
  );
}

describe('the states on offer', () => {
  test('a synced disk has only one', () => {
    expect(statesAfter({ log: 'o' }, () => {})).toEqual({ 'all-kept': 'both: log=o1' });
  });

  test('a small append is never torn, even across a sector', () => {
    expect(
      statesAfter({ log: 'o'.repeat(500) }, (disk) => disk.write('log', 'n'.repeat(34))),
    ).toEqual({
      'data-lost': 'both: log=o500',
      zeros: 'ext4: log=o500 _34',
      'all-kept': 'both: log=o500 n34',
    });
  });

  test('a large append is cut at a page, or has zeros instead of pages', () => {
    expect(statesAfter({ log: 'o' }, (disk) => disk.write('log', 'n'.repeat(9000)))).toEqual({
      'data-lost': 'both: log=o1',
      zeros: 'ext4: log=o1 _9000',
      torn: 'both: log=o1 n8191',
      holes: 'both: log=o1 n4095 _4096 n809',
      'torn-zeros': 'ext4: log=o1 n8191 _809',
      'all-kept': 'both: log=o1 n9000',
    });
  });

  test('an overwritten page is torn between the sectors that changed', () => {
    const page = 'n'.repeat(1024).padEnd(4096, 'o');
    const states = statesAfter({ db: 'o'.repeat(4096) }, (disk) => disk.write('db', page, 0));
    expect(states['torn']).toBe('both: db=n512 o3584');
  });

  test.each([
    ['in another page', 8192, 5000, 'h1 o8191'],
    ['in the same page', 4096, 2000, 'h1 o4095'],
    ['at the end', 10, 10, 'h1 o9'],
  ])('a header survives without its data %s', (_, size, position, left) => {
    const states = statesAfter({ db: 'o'.repeat(size) }, (disk) => {
      disk.write('db', 'data', position);
      disk.write('db', 'h', 0);
    });
    expect(states['reordered']).toBe(`both: db=${left}`);
  });

  test('a file that replaces another without a sync is empty only on XFS', () => {
    const states = statesAfter({ state: 'o' }, (disk) => {
      disk.write('tmp', 'nn');
      disk.rename('tmp', 'state');
    });
    expect(states).toEqual({
      'data-lost': 'xfs: state=',
      'names-lost': 'both: state=o1',
      'all-lost': 'both: state=o1',
      'all-kept': 'both: state=n2',
    });
  });

  test('a truncation is undone with the names, until the journal is committed', () => {
    const rewrite = (isCommitted: boolean) =>
      statesAfter({ hint: 'ooo', log: '' }, (disk) => {
        disk.file('hint').resize(0);
        disk.write('hint', 'nn');
        if (isCommitted) disk.write('log', 'x');
        disk.file('log').sync();
      });
    expect(rewrite(false)['names-lost']).toBe('both: hint=o3, log=');
    expect(Object.keys(rewrite(true))).toEqual(['data-lost', 'zeros', 'all-kept']);
  });

  test('an append does not outlast an earlier change of a name, but an overwrite does', () => {
    const states = statesAfter({ old: '', log: 'oo' }, (disk) => {
      disk.write('log', 'a');
      disk.rename('old', 'new');
      disk.write('log', 'b');
      disk.write('log', 'c', 0);
    });
    expect(states['names-lost']).toBe('both: log=c1 o1 a1, old=');
  });

  test('some files lose their data while others keep it', () => {
    const files = { '1.log': '', '2.log': '', index: '' };
    const states = statesAfter(files, (disk) => {
      for (const path of Object.keys(files)) disk.write(path, 'n');
    });
    expect(states).toMatchObject({
      'older-files-lost': 'both: 1.log=, 2.log=n1, index=n1',
      'only-lost:*.log': 'both: 1.log=, 2.log=, index=n1',
      'only-lost:index': 'both: 1.log=n1, 2.log=n1, index=',
    });
  });

  test.each([
    ['linux', '.', undefined],
    ['posix', '.', 'posix: wal/old='],
    ['posix', 'wal', undefined],
  ] as const)(
    'under %s, a new file and a sync of the folder %s leave %s',
    (model, folder, left) => {
      const create = (disk: LinuxDisk): void => {
        disk.write('wal/new', 'n');
        disk.file('wal/new').sync();
        disk.tree.syncFolder(disk.folder(folder));
      };
      expect(statesAfter({ 'wal/old': '' }, create, model)['unsynced-folders-lost']).toBe(left);
    },
  );

  test.each([
    ['linux', undefined],
    ['posix', 'posix: tmp=n1'],
  ] as const)('under %s, a removal that overtakes a rename leaves %s', (model, left) => {
    const files = { tmp: 'n', old: 'o' };
    const states = statesAfter(
      files,
      (disk) => {
        disk.rename('tmp', 'new');
        disk.remove('old');
      },
      model,
    );
    expect(states['names-reordered']).toBe(left);
  });

  test('signatures do not depend on numbers or sizes', () => {
    const [first, second] = [1, 22].map((number) => {
      const disk = new LinuxDisk();
      disk.write(`wal/${number}.log`, 'n'.repeat(number));
      return disk.states();
    });
    expect(first).toEqual(second);
    expect(new Set(first!.map(({ signature }) => signature)).size).toBe(first!.length);
  });
});

describe('a power loss', () => {
  test('makes the nearest state, and reports each change with its age', () => {
    const disk = new LinuxDisk({ db: 'oooo', log: 'o' });
    disk.write('db', 'nn', 1);
    disk.nowMs = 30;
    disk.write('log', 'nnn');
    disk.nowMs = 100;
    expect(disk.losePower('torn')).toEqual({
      bytesLost: 5,
      state: 'data-lost',
      model: 'both',
      ageMsMax: 100,
      changes: [
        { file: 'db', kind: 'reverted', start: 1, end: 3, ageMs: 100 },
        { file: 'log', kind: 'cut', start: 1, end: 4, ageMs: 70 },
      ],
    });
  });

  test.each([
    ['new', 'posix'],
    ['other', 'both'],
  ])('that undoes a rename after an fsync of %s needs the model %s', (synced, model) => {
    const disk = new LinuxDisk({ old: '', other: '' }, 'posix');
    disk.rename('old', 'new');
    disk.journal.commitIfNamed(disk.tree.root.entries.get(synced)!);
    expect(disk.losePower('unsynced-folders-lost')).toMatchObject({ model, filesLost: ['new'] });
  });

  test('lists each file even if it leaves out ranges', () => {
    const disk = new LinuxDisk({ db: 'o'.repeat(150 * 4096), log: '' });
    for (let page = 0; page < 150; page++) disk.write('db', 'n', page * 4096);
    disk.write('log', 'n');
    disk.file('new');
    const { changes = [], changesLeftOut } = disk.losePower('all-lost');
    expect(new Set(changes.map(({ file }) => file))).toEqual(new Set(['db', 'log', 'new']));
    expect(changesLeftOut).toBe(52);
  });
});

describe('a failed call', () => {
  test.each([
    ['a power loss', (disk: LinuxDisk) => void disk.losePower('all-kept')],
    ['a repair', (disk: LinuxDisk) => disk.file('log').repair()],
  ])('leaves the data of a sync readable until %s, in spite of later syncs', (_, dropCache) => {
    const disk = new LinuxDisk({ log: '' });
    disk.write('log', 'a'.repeat(4096));
    disk.file('log').failSync();
    disk.write('log', 'b');
    disk.file('log').sync();
    expect(disk.contents()).toEqual({ log: 'a4096 b1' });
    dropCache(disk);
    expect(disk.contents()).toEqual({ log: '_4096 b1' });
  });

  test.each([
    [false, 'o1 _1 b1'],
    [true, 'o1 a1 b1'],
  ])('and a later write to its page (after a restart: %s) leave %s', (restarts, log) => {
    const disk = new LinuxDisk({ log: 'o' });
    disk.write('log', 'a');
    disk.file('log').failSync();
    if (restarts) new SimulatedDisk(0, disk.tree).noteStart();
    disk.write('log', 'b');
    disk.file('log').sync();
    disk.losePower();
    expect(disk.contents()).toEqual({ log });
  });

  test('stops a write only between pages', () => {
    const sizes = Array.from({ length: 20 }, (_, seed) => {
      const file = new LinuxDisk({ log: 'o' }).file('log');
      file.failWrite(1, Buffer.alloc(8000, 'n'), seededRandom(seed));
      return file.size;
    });
    expect(new Set(sizes)).toEqual(new Set([1, 4096]));
  });
});
