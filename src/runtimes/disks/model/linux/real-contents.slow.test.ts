/**
 * Compares what a power failure leaves in a file with real ext4 and XFS, in both directions.
 *
 * The real file system gets one copy of the file for each schedule: which pages the kernel writes
 * after each call, and after which call the journal is committed for the last time. A copy of its
 * image stands for the power failure. An image cannot tear a page, so no case changes two sectors
 * of an existing block independently.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { canMount, newExt4, newXfs } from '../../../../../test/support/ext4.ts';
import { hasProgram } from '../../../../../test/support/needs.ts';
import { type FileSystem, fileSystems } from './file-systems.ts';
import { LinuxDisk, runLengths } from './linux-disk.fixture.ts';

const page = 4096;
const runner = join(import.meta.dirname, '../../../../../test/fixtures/file-steps/run.py');

type Call =
  | readonly ['write', start: number, length: number, letter: string]
  | readonly ['resize' | 'reserve' | 'replace', size: number]
  | readonly ['punch' | 'write-back', page: number];

interface Case {
  /** The size of the durable content. */
  readonly size: number;
  readonly calls: readonly Call[];
  /** The number of pages that the calls write to; 1 by default. */
  readonly pages?: number;
  /** Whether the journal is committed after the last call. */
  readonly commits?: true;
}

const write = (start: number, length: number, letter: string): Call => [
  'write',
  start,
  length,
  letter,
];

const cases: Readonly<Record<string, Case>> = {
  'small appends': { size: 490, calls: [write(490, 16, 'a'), write(506, 16, 'b')] },
  'small appends to an empty file': { size: 0, calls: [write(0, 16, 'a'), write(16, 16, 'b')] },
  'appended pages': { size: 0, pages: 2, calls: [write(0, page, 'a'), write(page, page, 'b')] },
  'a large append': { size: 4000, pages: 3, calls: [write(4000, 5000, 'a')] },
  'a small append across pages': { size: 4090, pages: 2, calls: [write(4090, 16, 'a')] },
  'data and its header': {
    size: 2 * page,
    pages: 2,
    calls: [write(page, 9, 'a'), write(0, 9, 'b')],
  },
  'an append and its header': {
    size: page,
    pages: 2,
    calls: [write(page, 9, 'a'), write(0, 9, 'b')],
  },
  'an overwrite across pages': { size: 2 * page, pages: 2, calls: [write(page - 512, 1024, 'a')] },
  'a longer size': { size: 10, calls: [['resize', 3 * page]] },
  'an append and a longer size': { size: 0, calls: [write(0, 9, 'a'), ['resize', 3 * page]] },
  'reserved space': { size: 0, pages: 2, calls: [['reserve', 3 * page], write(0, 5000, 'a')] },
  'a punched hole': { size: 3 * page, calls: [['punch', 1]] },
  'a truncation': { size: 100, calls: [['resize', 0]] },
  'a committed truncation': { size: 100, calls: [['resize', 40]], commits: true },
  'a rewrite': { size: 100, calls: [['resize', 0], write(0, 34, 'a')] },
  'a committed replacement': { size: 100, calls: [['replace', 100]], commits: true },
};

/** The calls up to the last commit, with write-backs between them. */
function schedulesOf({ calls, pages = 1, commits }: Case): Call[][] {
  const writeBacks = Array.from({ length: pages }, (_, index): Call => ['write-back', index]);
  const subsets = Array.from({ length: 2 ** pages }, (_, bits) =>
    writeBacks.filter((_call, index) => (bits >> index) % 2 === 1),
  );
  const byLength: Call[][][] = [[[]]];
  for (const call of calls)
    byLength.push(
      byLength
        .at(-1)!
        .flatMap((earlier) => subsets.map((subset) => earlier.concat([call], subset))),
    );
  return commits ? byLength.at(-1)! : byLength.flat();
}

/** Lines such as `a rewrite: a34`. */
async function realContents(fileSystem: FileSystem): Promise<Set<string>> {
  const copies = Object.entries(cases).flatMap(([name, each]) =>
    schedulesOf(each).map((calls, index) => ({
      name,
      path: `${name} ${index}`,
      size: each.size,
      calls,
    })),
  );
  const steps = [
    ...copies.map(({ path, size }) => [path, 'write', 0, size, 'o']),
    ['commit', 'sync-all'],
    ...copies.flatMap(({ path, calls }) => calls.map((call) => [path, call].flat())),
    ['commit', 'write', 0, 1, 'x'],
    ['commit', 'sync'],
  ];
  await using image = await (fileSystem === 'ext4' ? newExt4() : newXfs());
  await execa('python3', [runner, image.inside], { input: JSON.stringify(steps) });
  await using left = await image.afterPowerLoss();
  return new Set(
    copies.map(({ name, path }) => `${name}: ${runLengths(readFileSync(join(left.inside, path)))}`),
  );
}

function modelAfter({ size, calls, commits }: Case): LinuxDisk {
  const disk = new LinuxDisk({ file: 'o'.repeat(size) });
  for (const call of calls) {
    if (call[0] === 'write') disk.write('file', call[3].repeat(call[2]), call[1]);
    else if (call[0] === 'punch') disk.file('file').clear([call[1] * page, (call[1] + 1) * page]);
    else if (call[0] === 'replace') {
      disk.write('tmp', 'n'.repeat(call[1]));
      disk.rename('tmp', 'file');
    } else disk.file('file').resize(call[1]);
  }
  if (commits) disk.journal.commit();
  return disk;
}

/** The named and the drawn states that the model attributes to this file system. */
function modelContents(fileSystem: FileSystem, real: ReadonlySet<string>): Set<string> {
  const found = new Set<string>();
  for (const [name, each] of Object.entries(cases)) {
    const named = modelAfter(each).states();
    const wanted = new Set(real.values().filter((line) => line.startsWith(`${name}:`)));
    // The search continues for real contents that are rarely drawn.
    for (let seed = 0; seed < (wanted.isSubsetOf(found) ? 150 : 20_000); seed++) {
      const disk = modelAfter(each);
      const { model } = disk.losePower(named[seed]?.name, seed);
      if (model === 'both' || model === fileSystem)
        found.add(`${name}: ${disk.contents()['file']}`);
    }
  }
  return found;
}

/**
 * ext4 stores a new size when it begins to write a page. If the power fails before that ends, the
 * page has zeros. No schedule stops there, so these are the real contents with the last page lost.
 */
const whileExt4Writes: ReadonlySet<string> = new Set([
  'small appends to an empty file: _16',
  'small appends to an empty file: _32',
  'appended pages: _4096',
  'appended pages: _8192',
  'appended pages: a4096 _4096',
  'a large append: o4000 _4192',
  'a large append: o4000 _5000',
  'a large append: o4000 a96 _4096',
  'a large append: o4000 a96 _4904',
  'a large append: o4000 a4192 _808',
  'a large append: o4000 _96 a4096 _808',
  'a small append across pages: o4090 _16',
  'a small append across pages: o4090 a6 _10',
  'an append and its header: o4096 _9',
  'an append and its header: b9 o4087 _9',
  'an append and a longer size: _9',
  'a rewrite: _34',
]);

describe.each(fileSystems)('%s', (fileSystem) => {
  test.runIf(canMount(fileSystem) && hasProgram('python', 'python3'))(
    'leaves the same contents as the model',
    async () => {
      let real = await realContents(fileSystem);
      const model = modelContents(fileSystem, real);
      const expected = fileSystem === 'ext4' ? model.difference(whileExt4Writes) : model;
      // Any program of this host may call `sync` meanwhile.
      for (let round = 0; round < 2 && !expected.isSubsetOf(real); round++)
        real = real.union(await realContents(fileSystem));
      expect({
        onlyReal: [...real.difference(model)],
        onlyModel: [...expected.difference(real)],
      }).toEqual({ onlyReal: [], onlyModel: [] });
    },
  );
});
