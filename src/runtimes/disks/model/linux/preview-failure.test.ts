import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { scaled } from '../../../../../test/support/size.ts';
import { LinuxDisk, runLengths } from './linux-disk.fixture.ts';
import { previewFailure } from './power-failure.ts';

const path = fc.constantFrom('a', 'b', 'sub/c');
const call = fc.record({
  kind: fc.constantFrom('append', 'append', 'write', 'resize', 'clear', 'sync', 'rename', 'remove'),
  path,
  other: path,
  start: fc.nat(12_000),
  length: fc.integer({ min: 1, max: 9000 }),
});
type Call = typeof call extends fc.Arbitrary<infer Value> ? Value : never;

function diskAfter(calls: readonly Call[], guarantees: 'linux' | 'posix'): LinuxDisk {
  const disk = new LinuxDisk({ a: 'A'.repeat(10_000) }, guarantees);
  for (const [index, { kind, path: name, other, start, length }] of calls.entries()) {
    const file = disk.file(name);
    const text = String.fromCodePoint(97 + index).repeat(length);
    if (kind === 'append' || kind === 'write')
      disk.write(name, text, kind === 'write' ? start : file.size);
    if (kind === 'resize') file.resize(start);
    if (kind === 'clear') file.clear([start, start + length]);
    if (kind === 'sync') file.sync();
    if (kind === 'rename' && other !== name) disk.rename(name, other);
    if (kind === 'remove') disk.remove(name);
  }
  return disk;
}

function previewed({ tree }: LinuxDisk, state: string): Record<string, string> {
  using preview = previewFailure(tree, state);
  const files = Array.from(tree.files(), ([name, file]) => [
    name.slice(1),
    runLengths(preview.contents.get(file)?.read(0, Infinity) ?? file.content()),
  ]);
  return Object.fromEntries(files) as Record<string, string>;
}

test.prop([fc.array(call, { maxLength: 8 }), fc.constantFrom('linux', 'posix')], {
  numRuns: scaled(600),
})(
  'a preview has the files of a real power failure, and leaves the disk as it was',
  (calls, guarantees) => {
    const disk = diskAfter(calls, guarantees);
    for (const { name } of disk.states()) {
      const crashed = diskAfter(calls, guarantees);
      crashed.losePower(name);
      expect(previewed(disk, name), name).toEqual(crashed.contents());
    }
    const untouched = diskAfter(calls, guarantees);
    expect(disk.contents()).toEqual(untouched.contents());
    for (const each of [disk, untouched]) each.losePower('all-lost');
    expect(disk.contents()).toEqual(untouched.contents());
  },
);
