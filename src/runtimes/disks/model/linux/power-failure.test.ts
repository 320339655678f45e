/** Random calls and power losses, against an oracle that keeps every version of the file. */
import { expect, test } from 'vitest';
import { scaled } from '../../../../../test/support/size.ts';
import { type Random, seededRandom } from '../../../../core/random.ts';
import { LinuxDisk } from './linux-disk.fixture.ts';
import { roundDown, roundUp } from './ranges.ts';

const sector = 512;
const sizeMax = 6 * 4096;

/** The contents that the file has had since its last sync. */
interface Versions {
  all: Buffer[];
  /** For the sectors that a sync of a range has written, the first version that is possible. */
  readonly firstOf: Map<number, number>;
}

function randomCall(disk: LinuxDisk, versions: Versions, random: Random): void {
  const file = disk.file('file');
  const start = random.chance(0.4) ? Math.min(file.size, sizeMax) : random.integer(0, sizeMax);
  const end = start + random.pick([1, 30, 512, 1500, 4096, 9000]);
  const write = (): void => file.write(start, Buffer.alloc(end - start, random.integer(1, 255)));
  const calls = [
    ...Array.from({ length: 6 }, () => write),
    () => file.resize(random.pick([0, start, end])),
    () => file.clear([start, end]),
    () => disk.file(`other-${start}`),
    () => disk.journal.commit(),
    () => {
      file.sync();
      versions.all = [];
      versions.firstOf.clear();
    },
    () => {
      write();
      file.sync([start, end]);
      for (let at = roundDown(start); at < roundUp(end); at += sector)
        versions.firstOf.set(at, versions.all.length);
    },
  ];
  random.pick(calls)();
  versions.all.push(Buffer.from(file.content()));
}

/** Describes what is impossible about the content, if anything. */
function problemOf(left: Buffer, { all, firstOf }: Versions): string | undefined {
  const sizes = all.map(({ length }) => length);
  const isAtPage = left.length % 4096 === 0 && left.length > Math.min(...sizes);
  if (!sizes.includes(left.length) && !isAtPage) return `size ${left.length}`;
  for (let at = 0; at < Math.max(...sizes); at += sector) {
    const possible = all.slice(firstOf.get(at) ?? 0);
    const found = left.subarray(at, at + sector);
    const parts = possible.map((version) => version.subarray(at, at + sector));
    if (parts.every(({ length }) => length > found.length)) return `the end in sector ${at}`;
    // A truncation in the journal also removes the end of a sector's older version.
    const cuts = [
      sector,
      ...sizes.map((size) => size - at).filter((cut) => cut > 0 && cut < sector),
    ];
    const matches = (part: Buffer): boolean =>
      cuts.some((cut) => Buffer.concat([part.subarray(0, cut)], found.length).equals(found));
    if (!parts.some(matches)) return `sector ${at}`;
  }
  return undefined;
}

test('synced data survives, no sector is invented or torn, and each change is reported', () => {
  for (let seed = 0; seed < scaled(1500); seed++) {
    const random = seededRandom(seed);
    const disk = new LinuxDisk({ file: '' }, random.pick(['linux', 'posix-names', 'posix']));
    const content = (): Buffer => Buffer.from(disk.file('file').content());
    for (let round = 0; round < 3; round++) {
      const versions: Versions = { all: [content()], firstOf: new Map() };
      for (let calls = random.integer(1, 12); calls > 0; calls--)
        randomCall(disk, versions, random);
      const named = disk
        .states()
        .map(({ name }) => name)
        .filter((name) => name !== 'torn-at-byte');
      const { guarantees } = disk.journal;
      const state = guarantees === 'posix' || random.chance(0.7) ? random.pick(named) : 'random';
      const before = content();
      const { changes = [], model } = disk.losePower(state, seed);
      const left = content();
      const label = `seed ${seed}, round ${round}, ${state}`;
      expect(problemOf(left, versions), label).toBeUndefined();
      const isReported = (at: number): boolean =>
        changes.some((change) => 'start' in change && change.start <= at && at < change.end);
      expect(
        before.findIndex((byte, at) => byte !== left[at] && !isReported(at)),
        label,
      ).toBe(-1);
      expect(guarantees === 'linux' && model === 'posix', label).toBe(false);
      expect(disk.states(), label).toHaveLength(1);
    }
  }
});
